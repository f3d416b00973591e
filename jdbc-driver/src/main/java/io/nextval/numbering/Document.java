package io.nextval.numbering;

import org.jspecify.annotations.Nullable;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.List;
import java.util.UUID;

/**
 * A committed row, as it was read.
 *
 * @param key the UUID that says which document it is; null if the table or the row has none
 * @param tenant null unless the row or its database names one
 * @param number the text or the digits; null if it has none, or the table's placeholder
 * @param isFinal false for a draft, and for the row of another entity in the same table
 * @param version what the table compares before it stores a number; empty if it needs nothing
 * @param problem why the row cannot be numbered as it is; null if nothing is known
 */
public record Document(
        Object id,
        @Nullable UUID key,
        @Nullable Object tenant,
        @Nullable String series,
        @Nullable LocalDate date,
        @Nullable String number,
        boolean isFinal,
        String version,
        @Nullable String problem) {

    /** What applications write for a number that is still missing. */
    public static final List<String> BLANKS = List.of("", "/", "0");

    /** A final row of which only the number matters. */
    public static Document of(Object id, @Nullable String number) {
        return new Document(id, null, null, null, null, number, true, "", null);
    }

    /**
     * A stored value as a document has it: without the padding of CHAR or the fraction of DECIMAL.
     */
    public static @Nullable String text(@Nullable Object value) {
        return value == null
                ? null
                : value instanceof BigDecimal decimal
                        ? decimal.stripTrailingZeros().toPlainString()
                        : value.toString().stripTrailing();
    }

    public String seriesOrEmpty() {
        return series == null ? "" : series;
    }

    public boolean isDue() {
        return isFinal && number == null;
    }

    public Document asDraft() {
        return new Document(id, key, tenant, series, date, number, false, version, problem);
    }

    public Document withProblem(String cause) {
        return new Document(id, key, tenant, series, date, number, isFinal, version, cause);
    }

    public Document numbered(String value, @Nullable LocalDate day) {
        return new Document(id, key, tenant, series, day, value, isFinal, version, problem);
    }

    /** Whether it has this number of this series. Other series have the same numbers. */
    public boolean has(String value, String ofSeries) {
        return value.stripTrailing().equals(number) && seriesOrEmpty().equals(ofSeries);
    }
}
