package io.nextval.routing.text;

import org.jspecify.annotations.Nullable;

import java.time.LocalDate;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * A SELECT with parameters in place of the keys, series, dates and numbers that it passes to a
 * sequence function. All statements of one shape share a plan, so a client that writes its values
 * into the text does not have each text compiled. Immutable.
 *
 * <p><b>The shape has the result and the error of its statement.</b> A server runs the same code
 * for a literal and for a parameter. But it rejects some literals while it compiles, with their
 * position and before anything of a batch or script has run. So a literal becomes a parameter only
 * if it is a whole argument, and of a form that the compiler always accepts there. Every other
 * literal stays in the shape. So does the sequence's name, which keeps its position for errors.
 *
 * @param literals the values of the parameters: strings and longs
 */
public record StatementShape(String sql, List<Object> literals) {
    /** A longer statement is rarely one call, and is compiled as it is written. */
    public static final int CHARS_MAX = 4_096;

    private static final Set<String> FUNCTIONS =
            Set.of("nextval", "number_for", "nextcode", "peekcode", "number_of", "settle", "void");

    /** The spellings that clients send. PostgreSQL accepts more. */
    private static final Pattern UUID = Pattern.compile("\\p{XDigit}{4}(?:-?\\p{XDigit}{4}){7}");

    private static final int LONG_DIGITS = 18;

    /** What an argument means to its function. */
    private enum Role {
        /** A key, a series or a formatted number. */
        KEY,
        DATE,
        NUMBER,
        REASON,
        OTHER
    }

    /** Returns null if the statement has parameters already, or no literal that can become one. */
    public static @Nullable StatementShape of(String sql) {
        if (sql.length() > CHARS_MAX) {
            return null;
        }
        SqlText text = new SqlText(sql, Vendor.NEXTVAL);
        if (!text.isWord(0, "select") || text.placeholdersBefore(text.size()) > 0) {
            return null;
        }
        for (int at = 1; at < text.size(); at++) {
            if (text.isSymbol(at + 1, "(") && FUNCTIONS.contains(text.word(at))) {
                return ofCall(text, at);
            }
        }
        return null;
    }

    private static @Nullable StatementShape ofCall(SqlText text, int call) {
        String function = text.word(call);
        int close = text.closing(call + 1);
        StringBuilder shape = new StringBuilder();
        List<Object> literals = new ArrayList<>();
        int copied = 0;
        for (int comma = text.find(call + 2, close, ","); comma >= 0; ) {
            int from = comma + 1;
            comma = text.find(from, close, ",");
            int to = comma < 0 ? close : comma;
            boolean named = isNamed(text, from);
            Role role = named ? named(text.word(from)) : positional(function, text, to, close);
            from += named ? 3 : 0;
            if (text.isSymbol(from, "(") && text.closing(from) == to - 1) {
                from++; // as pgjdbc writes the values of a simple query
                to--;
            }
            Object value = value(text, from);
            boolean cast = to == from + 3 && text.isSymbol(from + 1, "::");
            if (value != null
                    && (cast ? fits(role, value, text.word(from + 2)) : to == from + 1)
                    && fits(role, value)) {
                shape.append(text.whole(), copied, text.start(from)).append('?');
                copied = text.end(from);
                literals.add(value);
            }
        }
        shape.append(text.whole(), copied, text.whole().length());
        return literals.isEmpty() ? null : new StatementShape(shape.toString(), literals);
    }

    private static boolean isNamed(SqlText text, int argument) {
        return text.isSymbol(argument + 1, "=") && text.isSymbol(argument + 2, ">");
    }

    private static Role named(String name) {
        return switch (name) {
            case "key", "series", "code" -> Role.KEY;
            case "on_date" -> Role.DATE;
            case "reason" -> Role.REASON;
            default -> Role.OTHER;
        };
    }

    /** The role of an argument after the sequence's name, which ends at {@code end}. */
    private static Role positional(String function, SqlText text, int end, int close) {
        return switch (function) {
            case "number_for", "number_of" -> Role.KEY;
            case "settle" -> Role.NUMBER;
            case "void" -> reasonFollows(text, end, close) ? Role.NUMBER : Role.REASON;
            default -> Role.OTHER;
        };
    }

    /** The reason is the last positional argument, unless it is named. */
    private static boolean reasonFollows(SqlText text, int end, int close) {
        for (int comma = text.find(end, close, ",");
                comma >= 0;
                comma = text.find(comma + 1, close, ",")) {
            if (!isNamed(text, comma + 1) || text.isWord(comma + 1, "reason")) {
                return true;
            }
        }
        return false;
    }

    /** The value of a plain string or of an unsigned integer; null for any other token. */
    private static @Nullable Object value(SqlText text, int at) {
        if (text.is(at, Token.Kind.NUMBER)) {
            String digits = text.text(at);
            return digits.length() <= LONG_DIGITS
                            && digits.chars().allMatch(c -> c >= '0' && c <= '9')
                    ? Long.valueOf(digits)
                    : null;
        } else if (!text.is(at, Token.Kind.STRING) || text.whole().charAt(text.start(at)) != '\'') {
            return null;
        }
        Literal string = text.literal(at);
        return string.terminated() && isPrintable(string.value()) ? string.value() : null;
    }

    private static boolean isPrintable(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (text.charAt(i) < ' ' || Character.isSurrogate(text.charAt(i))) {
                return false;
            }
        }
        return true;
    }

    private static boolean fits(Role role, Object value) {
        return switch (role) {
            case KEY -> true;
            case DATE -> value instanceof String date && isDate(date);
            case NUMBER -> value instanceof Long;
            case REASON -> value instanceof String;
            case OTHER -> false;
        };
    }

    /** Whether the value certainly survives a cast to this type. */
    private static boolean fits(Role role, Object value, String type) {
        return value instanceof String text
                && switch (type) {
                    case "text" -> role != Role.DATE;
                    case "uuid" -> role == Role.KEY && UUID.matcher(text).matches();
                    case "date" -> role == Role.DATE;
                    default -> false;
                };
    }

    private static boolean isDate(String text) {
        try {
            int year = LocalDate.parse(text).getYear();
            return year >= 1900 && year < 3000;
        } catch (DateTimeParseException e) {
            return false;
        }
    }
}
