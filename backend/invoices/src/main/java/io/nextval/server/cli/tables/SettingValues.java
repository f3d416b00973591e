package io.nextval.server.cli.tables;

import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads the habits of other configuration files in a {@link SettingsFile}: comments after a value,
 * quotes around it, and continued lines. Most values are SQL, where these marks have meanings of
 * their own, so a value that is valid as it stands is never changed. Stateless.
 */
final class SettingValues {

    private static final Set<String> CONDITIONS = Set.of("where", "when");
    private static final Set<String> LISTS = Set.of("order-by", "columns", "sequences", "exclude");
    private static final Set<String> EXPRESSIONS = Set.of("series-column", "date-column");
    private static final Set<String> NAMES =
            Set.of("sequence", "table", "id-column", "key-column", "number-column", "touch-column");
    private static final String PLACEHOLDER = TableKey.PLACEHOLDER.key();

    private static final Pattern QUOTE_OR_COMMENT =
            Pattern.compile("'[^']*+'|\"[^\"]*+\"|`[^`]*+`|\\[[^]\\['\"]*+]|\\s(#|--(?=\\s|$))");
    private static final Pattern WRAPPED = Pattern.compile("'((?:[^']|'')++)'|\"([^\"]++)\"");
    private static final Pattern OPERATOR =
            Pattern.compile("(?i)[=<>()]|\\s(and|or|is|in|not|like|between)\\s");

    /**
     * What a quoted name such as "Is In Book" lacks. In doubt, a text is a condition: the database
     * refuses a name without its quotes, but MySQL and SQLite read a quoted condition as false.
     */
    private static final Pattern NOT_IN_A_NAME =
            Pattern.compile(
                    "[^\\p{L} ]| (AND|OR|IS|IN|NOT|LIKE|and|or|like) |(?i: (null|true|false|unknown|distinct|between)\\b)");

    private static final Pattern TWO_WORDS =
            Pattern.compile(
                    "\\s*+\\p{L}++\\s++(?!(?i:and|or|is|in|not|like|between|asc|desc)\\b)\\p{L}.*");
    private static final Pattern UNFINISHED = Pattern.compile("(?i).*(,|\\(|\\s(and|or))");
    private static final Pattern CONJUNCTION = Pattern.compile("(?i)(and|or)\\s.*");

    private static final Pattern NAME_THAT_IS_NO_DATE =
            Pattern.compile("(?i)(?!(now|today|yesterday|tomorrow)$)\\p{L}\\w*+");

    private SettingValues() {}

    /** Returns one line of a value without the comment at its end. */
    static String withoutComment(String key, String text) {
        Matcher found = QUOTE_OR_COMMENT.matcher(text);
        while (found.find()) {
            if (found.group(1) != null
                    && isComment(
                            key,
                            found.group(1),
                            text.substring(0, found.start()).strip(),
                            text.substring(found.end()))) {
                return text.substring(0, found.start()).strip();
            }
        }
        return text;
    }

    /** In PostgreSQL, # is an operator. A path and a bare placeholder can have any character. */
    private static boolean isComment(String key, String mark, String before, String after) {
        boolean isFormula =
                CONDITIONS.contains(key) || EXPRESSIONS.contains(key) || key.equals("order-by");
        if (key.equals(PLACEHOLDER) || key.equals(TableKey.DATABASE_PASSWORD_FILE.key())) {
            return before.matches("'.*'|\".*\"")
                    || (mark.equals("#") && after.startsWith(" ") && !before.contains(" "));
        }
        return mark.equals("--") || !isFormula || TWO_WORDS.matcher(after).matches();
    }

    /** Whether a value ends with the mark that it goes on in the next line. */
    static boolean hasBackslash(String key, String value) {
        return value.endsWith("\\") && !key.equals(PLACEHOLDER);
    }

    /** Whether a value is SQL. Unlike a path or a user name, SQL cannot end with a backslash. */
    static boolean isSql(String key) {
        return CONDITIONS.contains(key)
                || LISTS.contains(key)
                || EXPRESSIONS.contains(key)
                || NAMES.contains(key);
    }

    /**
     * Whether a line that is no setting continues the value before it.
     *
     * @param value the value's last line
     * @param looksLikeSetting whether it has the form {@code word = text}
     */
    static boolean continues(
            String key, String value, String line, boolean isIndented, boolean looksLikeSetting) {
        return (CONDITIONS.contains(key) || LISTS.contains(key))
                && (UNFINISHED.matcher(value).matches()
                        || CONJUNCTION.matcher(line).matches()
                        || (isIndented && !looksLikeSetting));
    }

    /** Returns a whole value without the quotes around it, unless they can be those of SQL. */
    static String unquoted(String key, String value) {
        Matcher wrapped = WRAPPED.matcher(value);
        if (!wrapped.matches() || key.equals(PLACEHOLDER)) {
            return value;
        }
        boolean isDouble = wrapped.group(2) != null;
        String inner = isDouble ? wrapped.group(2) : wrapped.group(1).replace("''", "'");
        if (EXPRESSIONS.contains(key)) {
            // A series may be a constant; InvoiceTable refuses one that looks like a column.
            return !isDouble
                            && key.equals("date-column")
                            && NAME_THAT_IS_NO_DATE.matcher(inner).matches()
                    ? inner
                    : value;
        } else if (CONDITIONS.contains(key)) {
            boolean isName = isDouble && !NOT_IN_A_NAME.matcher(inner).find();
            return OPERATOR.matcher(inner).find() && !isName ? inner : value;
        } else if (key.equals("sequence") && inner.matches("public\\.\\w++")) {
            return inner;
        } else if (key.equals("order-by")) {
            return !isDouble || inner.contains(",") ? inner : value;
        }
        return !isDouble || !NAMES.contains(key) ? inner : value;
    }
}
