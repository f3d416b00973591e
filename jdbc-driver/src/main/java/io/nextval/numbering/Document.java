package io.nextval.numbering;

import org.jspecify.annotations.Nullable;

import java.time.LocalDate;

/**
 * A committed row, as it was read.
 *
 * @param tenant null unless the row or its database names one
 * @param number the text or the digits; null if it has none
 * @param isFinal false for a draft
 */
public record Document(
        Object id,
        @Nullable Object tenant,
        @Nullable String series,
        @Nullable LocalDate date,
        @Nullable String number,
        boolean isFinal) {

    String seriesOrEmpty() {
        return series == null ? "" : series;
    }

    Document numbered(String value, @Nullable LocalDate day) {
        return new Document(id, tenant, series, day, value, isFinal);
    }
}
