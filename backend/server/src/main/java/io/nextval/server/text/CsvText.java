package io.nextval.server.text;

import java.util.regex.Pattern;

/** Text in CSV that people open in a spreadsheet. */
public final class CsvText {
    private static final String FORMULA_STARTS = "=+-@\t\r\n";

    private static final Pattern INNER_FORMULA = Pattern.compile("[;\\t\\r\\n](?=\"*[=+\\-@])");

    private CsvText() {}

    /**
     * Returns the text with an apostrophe in front if a spreadsheet could take it for a formula.
     * Double quotes around the field do not prevent that. A spreadsheet that splits at semicolons
     * or tabs does not see the quotes at all, so a formula after one of those, or after a line
     * break, gets an apostrophe too.
     */
    public static String inert(String text) {
        String inner = INNER_FORMULA.matcher(text).replaceAll("$0'");
        return !text.isEmpty() && FORMULA_STARTS.indexOf(text.charAt(0)) >= 0 ? "'" + inner : inner;
    }
}
