package io.nextval.sql.text;

import io.nextval.sql.model.ReservedWords;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * Finds the keywords of the generated grammar that are names where they stand. The grammar reserves
 * many more words than PostgreSQL, and cannot tell {@code period.nextval} from a period; what is
 * before and after a word can. The places of names are given a letter that no keyword has, so that
 * the grammar reads a name; {@code NameReader} reads it from the text. An instance handles one
 * query, and is not thread-safe.
 *
 * <p>A word is a name after a dot and after AS, unless the AS belongs to a cast. Otherwise it must
 * be one that PostgreSQL does not reserve, and stand where its keyword could do nothing: before a
 * dot, where a sequence or a table is named, or where an operand or a label ends. Words that are
 * followed by what their keyword takes, as {@code ROW (} and {@code DATE '…'}, stay keywords.
 */
public final class KeywordNames {
    /** The letter that marks a name: the grammar takes it for one, and no script has it. */
    private static final char LETTER = '\u1fff';

    private static final Set<String> CASTS = Set.of("cast", "safe_cast", "try_cast");
    private static final Set<String> VALUE_FOR = Set.of("value", "nextval", "prevval");
    private static final Set<String> BEFORE_TYPE = Set.of(":", "with", "returning");
    private static final Set<String> BEFORE_TABLE = Set.of("from", "join", "table", ",");

    /** What ends the list of tables or of columns. */
    private static final Set<String> LATER_CLAUSES =
            Set.of(
                    "where",
                    "group",
                    "having",
                    "order",
                    "limit",
                    "offset",
                    "fetch",
                    "window",
                    "union",
                    "intersect",
                    "except",
                    "qualify");

    /** Words and symbols that follow an operand, not a keyword that expects an argument. */
    private static final Set<String> AFTER_OPERAND =
            Set.of(
                    "",
                    ",",
                    ")",
                    "=",
                    "<",
                    ">",
                    "+",
                    "-",
                    "*",
                    "/",
                    "%",
                    "|",
                    "~",
                    "!",
                    ":",
                    "]",
                    "and",
                    "as",
                    "asc",
                    "between",
                    "collate",
                    "cross",
                    "desc",
                    "else",
                    "end",
                    "escape",
                    "except",
                    "fetch",
                    "from",
                    "full",
                    "group",
                    "having",
                    "ilike",
                    "in",
                    "inner",
                    "intersect",
                    "is",
                    "join",
                    "left",
                    "like",
                    "limit",
                    "natural",
                    "not",
                    "nulls",
                    "offset",
                    "on",
                    "or",
                    "order",
                    "right",
                    "similar",
                    "then",
                    "union",
                    "using",
                    "when",
                    "where");

    /** Words that the grammar does not reserve, but reads in its own way in an operand. */
    private static final Set<String> IN_OPERANDS = Set.of("exists", "unknown", "value");

    /** Keywords that are operands themselves. */
    private static final Set<String> VALUES =
            Set.of(
                    "current_catalog",
                    "current_date",
                    "current_role",
                    "current_schema",
                    "current_time",
                    "current_timestamp",
                    "current_user",
                    "end",
                    "false",
                    "localtime",
                    "localtimestamp",
                    "null",
                    "session_user",
                    "system_user",
                    "true",
                    "user");

    private enum Clause {
        NONE,
        COLUMNS,
        TABLES,
        LATER
    }

    /** What is between two parentheses, or the whole. */
    private static final class Level {
        final String before;
        Clause clause = Clause.NONE;
        int cases;

        Level(String before) {
            this.before = before;
        }
    }

    private final char[] text;
    private final List<Token> tokens = new ArrayList<>();
    private final Deque<Level> levels = new ArrayDeque<>();

    private KeywordNames(String text, int from) {
        this.text = text.toCharArray();
        Scanner scanner = new Scanner(text, from);
        while (scanner.next()) {
            if (scanner.kind() != Scanner.Kind.SPACE) {
                tokens.add(
                        new Token(scanner.kind(), scanner.piece(), scanner.start(), scanner.end()));
            }
        }
    }

    /** Returns the text with the names marked; its length and every offset stay. */
    static String marked(String text, int from) {
        KeywordNames names = new KeywordNames(text, from);
        names.mark();
        return new String(names.text);
    }

    /** Returns whether the grammar read a name that was marked, which is another in the text. */
    public static boolean isMarked(String name) {
        return name.charAt(0) == LETTER;
    }

    private void mark() {
        levels.push(new Level(""));
        for (int i = 0; i < tokens.size(); i++) {
            String word = word(i);
            Level level = levels.element();
            if (word.equals("(")) {
                levels.push(new Level(word(i - 1)));
            } else if (word.equals(")") && levels.size() > 1) {
                levels.pop();
            } else if (tokens.get(i).isName()
                    && (ReservedWords.contains(word) || IN_OPERANDS.contains(word))
                    && isName(i, word, level)) {
                text[tokens.get(i).start()] = LETTER;
            } else {
                follow(word, i, level);
            }
        }
    }

    private void follow(String word, int i, Level level) {
        if (word.equals("select")) {
            level.clause = Clause.COLUMNS;
        } else if (word.equals("from") && !word(i - 1).equals("distinct")) {
            level.clause = level.clause == Clause.NONE ? Clause.NONE : Clause.TABLES;
        } else if (LATER_CLAUSES.contains(word)) {
            level.clause = Clause.LATER;
        } else if (word.equals("case")) {
            level.cases++;
        } else if (word.equals("end")) {
            level.cases--;
        }
    }

    private boolean isName(int i, String word, Level level) {
        String before = word(i - 1);
        String after = word(i + 1);
        if (before.equals(".")) {
            return true;
        } else if (before.equals("as")) {
            return !CASTS.contains(level.before) && !after.equals("materialized");
        } else if (isLabel(i, word, level)) {
            return true;
        } else if (word.equals("unnest") && level.clause == Clause.COLUMNS) {
            return true; // the grammar has this function only after FROM
        } else if (i == 0 || !PostgresWords.isName(word)) {
            return false;
        } else if (after.equals(".") || (before.equals("for") && VALUE_FOR.contains(word(i - 2)))) {
            return true;
        }
        boolean table = level.clause == Clause.TABLES || before.equals("table");
        if (table && BEFORE_TABLE.contains(before)) {
            return !after.equals("(") && !isString(i + 1);
        }
        return AFTER_OPERAND.contains(after) && !isString(i + 1) && !isKeyword(i, word, level);
    }

    /** A label without AS, which may be a reserved word too: the last word of a column. */
    private boolean isLabel(int i, String word, Level level) {
        String after = word(i + 1);
        return level.clause == Clause.COLUMNS
                && level.cases == 0
                && PostgresWords.isBareLabel(word)
                && endsOperand(i - 1)
                && (after.isEmpty() || after.equals(",") || after.equals("from"))
                && !isString(i + 1);
    }

    /**
     * Returns whether this is one of the few keywords that expect nothing after them, or something
     * that may also follow an operand.
     */
    private boolean isKeyword(int i, String word, Level level) {
        String before = word(i - 1);
        String after = word(i + 1);
        if (BEFORE_TYPE.contains(before)) {
            return !(before.equals("with") && after.equals("as")); // WITH period AS (…) names it
        }
        return switch (word) {
            case "row", "rows" ->
                    (after.equals("between") && endsOperandOrOver(i - 1, level))
                            || Set.of("first", "next", "current").contains(before)
                            || (level.clause == Clause.LATER && isNumber(i - 1));
            case "range" -> after.equals("between") && endsOperandOrOver(i - 1, level);
            case "interval", "values" -> after.equals("-") || after.equals("+");
            case "asof" -> after.equals("join");
            case "within" -> after.equals("group");
            case "set" -> before.equals("a");
            case "unknown" -> before.equals("is") || before.equals("not");
            default -> false;
        };
    }

    private boolean endsOperandOrOver(int i, Level level) {
        return endsOperand(i) || (word(i).equals("(") && level.before.equals("over"));
    }

    /** Whether an operand is complete with this token. */
    private boolean endsOperand(int i) {
        if (i < 0) {
            return false;
        }
        Token token = tokens.get(i);
        return switch (token.kind()) {
            case SYMBOL -> token.isSymbol(')') || token.isSymbol(']') || token.isSymbol('?');
            case WORD ->
                    !token.isName()
                            || text[token.start()] == LETTER
                            || !ReservedWords.contains(word(i))
                            || VALUES.contains(word(i));
            default -> true;
        };
    }

    private boolean isNumber(int i) {
        return i >= 0
                && (tokens.get(i).isSymbol('?')
                        || (tokens.get(i).kind() == Scanner.Kind.WORD && !tokens.get(i).isName()));
    }

    private boolean isString(int i) {
        return i < tokens.size()
                && (tokens.get(i).kind() == Scanner.Kind.STRING
                        || tokens.get(i).kind() == Scanner.Kind.QUOTED_NAME);
    }

    /** Returns a keyword folded, a symbol, or nothing for what is a name and beyond the ends. */
    private String word(int i) {
        if (i < 0 || i >= tokens.size() || text[tokens.get(i).start()] == LETTER) {
            return "";
        }
        Token token = tokens.get(i);
        return switch (token.kind()) {
            case WORD -> token.text().toLowerCase(Locale.ROOT);
            case SYMBOL -> token.text();
            default -> "";
        };
    }
}
