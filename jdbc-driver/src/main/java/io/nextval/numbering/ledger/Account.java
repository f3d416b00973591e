package io.nextval.numbering.ledger;

import io.nextval.numbering.Document;
import io.nextval.numbering.DocumentTable;
import io.nextval.numbering.NumberRef;
import io.nextval.numbering.SequenceName;

/**
 * One row of {@code nextval.numbers}. An absent text is empty.
 *
 * @param drawnMillis when it was drawn, by the cluster's clock; 0 if that is unknown
 * @param ageMillis the time from then until it was read
 */
public record Account(
        SequenceName sequence,
        String series,
        String periodStart,
        long number,
        String code,
        String key,
        String date,
        String state,
        long drawnMillis,
        long ageMillis) {
    /** What is known of a key's account without reading it. */
    public static Account assumed(NumberRef key, String value) {
        return new Account(
                key.sequence(),
                key.series(),
                "",
                value.matches("-?[0-9]{1,18}") ? Long.parseLong(value) : 0,
                value,
                key.text(),
                "",
                "",
                0,
                Long.MAX_VALUE);
    }

    public boolean isOpen() {
        return state.equals("open");
    }

    public boolean isVoid() {
        return state.equals("void");
    }

    public boolean isSettled() {
        return state.equals("settled");
    }

    /** Whether it stands for a {@link Range}, of which it has the first number and no key. */
    public boolean isSummarized() {
        return state.equals("summarized");
    }

    /** What a document stores: the formatted text, or the digits. */
    public String value(boolean asText) {
        return asText && !code.isEmpty() ? code : Long.toString(number);
    }

    /** Requires a key. */
    public NumberRef keyRef() {
        return NumberRef.ofKey(sequence, series, key);
    }

    public NumberRef ref() {
        return new NumberRef(
                sequence,
                NumberRef.By.NUMBER,
                Long.toString(number),
                series,
                date.isEmpty() ? periodStart : date);
    }

    /** Whether a row of the table has this number. */
    public boolean isOn(Document row, DocumentTable table) {
        return row.has(value(table.shape().storesText()), series) && isOfCounterOf(row, table);
    }

    /** Whether a row of the table draws from this number's sequence and series. */
    public boolean isOfCounterOf(Document row, DocumentTable table) {
        return row.seriesOrEmpty().equals(series)
                && (!table.sequence().hasTenant()
                        || String.valueOf(row.tenant())
                                .equals(table.sequence().tenantOf(sequence)));
    }
}
