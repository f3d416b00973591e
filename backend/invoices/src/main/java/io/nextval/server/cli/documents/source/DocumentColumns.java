package io.nextval.server.cli.documents.source;

import io.nextval.server.cli.documents.cells.ExportStates;

import org.jspecify.annotations.Nullable;

/**
 * How the user has described the rows. Each column is a header, a position from 1, or null for the
 * usual header.
 *
 * @param verbatim whether keys and series keep their padding and their capitals
 * @param lineItems whether rows that repeat a number may be line items without evidence of that
 * @param placeholder what a row without a number has in its place; empty for nothing
 * @param zone gives timestamps their day if the sequence has no TIME ZONE; empty for none
 */
public record DocumentColumns(
        @Nullable String key,
        @Nullable String number,
        @Nullable String code,
        @Nullable String series,
        @Nullable String date,
        @Nullable String state,
        @Nullable String reason,
        ExportStates states,
        boolean verbatim,
        boolean lineItems,
        String placeholder,
        String zone) {
    public DocumentColumns(
            @Nullable String key,
            @Nullable String number,
            @Nullable String code,
            @Nullable String series,
            @Nullable String date,
            @Nullable String state,
            @Nullable String reason,
            ExportStates states,
            boolean verbatim,
            boolean lineItems) {
        this(key, number, code, series, date, state, reason, states, verbatim, lineItems, "", "");
    }

    DocumentColumns inZone(String id) {
        return new DocumentColumns(
                key,
                number,
                code,
                series,
                date,
                state,
                reason,
                states,
                verbatim,
                lineItems,
                placeholder,
                id);
    }

    /** Returns a copy in which this value stands for no number. */
    public DocumentColumns withPlaceholder(String value) {
        return new DocumentColumns(
                key, number, code, series, date, state, reason, states, verbatim, lineItems, value,
                zone);
    }

    public static final DocumentColumns USUAL =
            new DocumentColumns(
                    null, null, null, null, null, null, null, ExportStates.USUAL, false, false);

    /** The options for exports do not apply to a described table, and its cells are exact. */
    static final DocumentColumns OF_TABLE =
            new DocumentColumns(
                    null, null, null, null, null, null, null, ExportStates.USUAL, true, false);
}
