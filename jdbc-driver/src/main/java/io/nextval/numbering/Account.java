package io.nextval.numbering;

/**
 * One row of {@code nextval.numbers}. An absent text is empty.
 *
 * @param isOld whether it was drawn longer ago than a numbering takes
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
        boolean isOld) {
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
                false);
    }

    public boolean isOpen() {
        return state.equals("open");
    }

    public boolean isVoid() {
        return state.equals("void");
    }

    /** What a document stores: the formatted text, or the digits. */
    public String value(boolean asText) {
        return asText && !code.isEmpty() ? code : Long.toString(number);
    }

    public NumberRef ref() {
        return new NumberRef(
                sequence,
                NumberRef.By.NUMBER,
                Long.toString(number),
                series,
                date.isEmpty() ? periodStart : date);
    }
}
