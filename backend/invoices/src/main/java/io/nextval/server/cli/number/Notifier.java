package io.nextval.server.cli.number;

import io.nextval.numbering.Document;
import io.nextval.numbering.numberer.BatchListener;

import org.jspecify.annotations.Nullable;

import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The listener of one table. It tells the application of each document, or wakes the readers of an
 * event log. Thread-safe.
 *
 * @param channels null if the database has no notifications
 * @param announced counts the documents
 */
record Notifier(@Nullable Channels channels, boolean isEventLog, AtomicLong announced)
        implements BatchListener {

    @Override
    public void numbered(List<Document> documents) throws SQLException {
        if (channels != null && !isEventLog) {
            channels.announce(documents);
        }
        announced.addAndGet(documents.size());
    }

    @Override
    public boolean hasReaders() {
        return isEventLog;
    }

    @Override
    public void wakeReaders() throws SQLException {
        if (channels != null) {
            channels.wakeReaders();
        }
    }
}
