package io.nextval.server.cli.number;

import io.nextval.numbering.numberer.Backlog.Summary;
import io.nextval.server.cli.tables.InvoiceTable;

import org.jspecify.annotations.Nullable;

/**
 * What health and metrics show of one table.
 *
 * @param isUp whether the numbering has started, and its last attempts have succeeded
 * @param isListening whether a connection waits for PostgreSQL's notifications
 * @param announced how many numbered documents this process has announced
 * @param stall null unless the readers of an event log wait, and this table may be the cause
 */
record TableStatus(
        InvoiceTable table,
        boolean isUp,
        boolean isListening,
        long announced,
        Summary summary,
        @Nullable Stall stall) {}
