package io.nextval.server.text;

/** Text in CSV that people open in a spreadsheet. */
public final class CsvText {
    private static final String FORMULA_STARTS = "=+-@\t\r\n";

    private CsvText() {}

    /**
     * Returns the text with an apostrophe in front if a spreadsheet could take it for a formula.
     * Double quotes around the field do not prevent that.
     */
    public static String inert(String text) {
        return !text.isEmpty() && FORMULA_STARTS.indexOf(text.charAt(0)) >= 0 ? "'" + text : text;
    }
}
