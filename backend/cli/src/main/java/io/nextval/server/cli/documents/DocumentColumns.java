package io.nextval.server.cli.documents;

import org.jspecify.annotations.Nullable;

/**
 * The columns that the user has named. Each is a header, a position from 1, or null for the usual
 * header.
 */
public record DocumentColumns(
        @Nullable String key,
        @Nullable String number,
        @Nullable String code,
        @Nullable String series,
        @Nullable String date,
        @Nullable String state,
        @Nullable String reason) {
    public static final DocumentColumns USUAL =
            new DocumentColumns(null, null, null, null, null, null, null);
}
