package io.nextval.sql.reading.query;

import io.nextval.sql.error.Errors;
import io.nextval.sql.error.SqlException;
import io.nextval.sql.error.SqlState;
import io.nextval.sql.model.Identifier;
import io.nextval.sql.text.PostgresWords;
import io.nextval.sql.text.Scanner;
import io.nextval.sql.text.SourceText;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Recognizes expressions that are valid in PostgreSQL and missing from the generated parser, so
 * that they are refused with 0AX00 and an alternative, and not called syntax errors. Not
 * thread-safe.
 */
final class PostgresForms {
    private static final String STRING = "'";
    private static final String QUOTED_NAME = "\"";

    private static final Set<String> TYPES =
            Set.of(
                    "smallint",
                    "int",
                    "integer",
                    "bigint",
                    "int2",
                    "int4",
                    "int8",
                    "numeric",
                    "decimal",
                    "real",
                    "float",
                    "float4",
                    "float8",
                    "precision",
                    "text",
                    "varchar",
                    "bool",
                    "boolean",
                    "regclass");

    private static final Set<String> SIDES = Set.of("both", "leading", "trailing");

    /** The words that separate the arguments of SUBSTRING and TRIM. */
    private static final Set<String> SEPARATORS = Set.of(",", "from", "for", "similar");

    /** Folded words, symbols, {@link #STRING} and {@link #QUOTED_NAME}. */
    private final List<String> tokens = new ArrayList<>();

    private final List<Integer> offsets = new ArrayList<>();

    private PostgresForms(SourceText source) {
        Scanner scanner = new Scanner(source.clean(), source.firstToken());
        while (scanner.next()) {
            if (scanner.kind() != Scanner.Kind.SPACE) {
                offsets.add(scanner.start());
                tokens.add(
                        switch (scanner.kind()) {
                            case STRING -> STRING;
                            case QUOTED_NAME -> QUOTED_NAME;
                            default -> Identifier.fold(scanner.piece());
                        });
            }
        }
    }

    /**
     * Refuses the operators ISNULL and NOTNULL, which the parser would take for a column's label.
     */
    static void refuseMisread(SourceText source) throws SqlException {
        PostgresForms forms = new PostgresForms(source);
        for (int at = 1; at < forms.tokens.size(); at++) {
            String word = forms.token(at);
            if (word.equals("isnull") && endsOperand(forms.token(at - 1))) {
                throw forms.refusal(at, "ISNULL", "write IS NULL");
            } else if (word.equals("notnull") && endsOperand(forms.token(at - 1))) {
                throw forms.refusal(at, "NOTNULL", "write IS NOT NULL");
            }
        }
    }

    /**
     * Returns the refusal of the first such form in a text that the parser has rejected, or null.
     */
    static @Nullable SqlException findUnparsed(SourceText source) {
        PostgresForms forms = new PostgresForms(source);
        for (int at = 1; at < forms.tokens.size(); at++) {
            SqlException refusal = forms.token(at + 1).equals("(") ? forms.call(at) : null;
            refusal = refusal == null ? forms.other(at) : refusal;
            if (refusal != null) {
                return refusal;
            }
        }
        return null;
    }

    private @Nullable SqlException call(int at) {
        return switch (token(at)) {
            case "substring" -> substring(at);
            case "trim" -> trim(at);
            case "float" ->
                    hasPrecision(at)
                            ? refusal(
                                    at,
                                    "the type float with a precision",
                                    "write float8, or numeric(p, s) to round")
                            : null;
            case "timestamptz" ->
                    hasPrecision(at)
                            ? refusal(
                                    at,
                                    "the type timestamptz with a precision",
                                    "write timestamptz, or use date_trunc")
                            : null;
            default -> null;
        };
    }

    private @Nullable SqlException substring(int at) {
        List<String> separators = separators(at);
        if (separators.equals(List.of("for")) || separators.equals(List.of("for", "from"))) {
            return refusal(
                    at,
                    "substring without FROM before FOR",
                    "write substring(text FROM 1 FOR count)");
        }
        return separators.equals(List.of("similar"))
                ? refusal(
                        at,
                        "substring with a SIMILAR pattern",
                        "use split_part, or substring(text FROM start FOR count)")
                : null;
    }

    private @Nullable SqlException trim(int at) {
        List<String> separators = separators(at);
        String first = token(at + 2);
        boolean unparsed =
                separators.contains(",")
                        || first.equals("from")
                        || (SIDES.contains(first) && separators.isEmpty());
        return unparsed
                ? refusal(
                        at,
                        "this form of trim",
                        "write btrim(text, characters), ltrim or rtrim, or trim(BOTH characters FROM text)")
                : null;
    }

    private @Nullable SqlException other(int at) {
        String word = token(at);
        String before = token(at - 1);
        if (TYPES.contains(word)
                && token(at + 1).equals(STRING)
                && !before.equals(":")
                && !before.equals("as")) {
            return refusal(
                    at,
                    "a constant with this type name before it",
                    "write a cast, as in '1.5'::numeric");
        } else if (word.equals("variadic") && (before.equals("(") || before.equals(","))) {
            return refusal(at, "VARIADIC", "list the arguments");
        } else if (word.equals("normalized") && (before.equals("is") || before.equals("not"))) {
            return refusal(at, "IS NORMALIZED", "");
        } else if (!endsOperand(before)) {
            return null;
        } else if (isDoubled(at, "~")) {
            return refusal(at, "the operator ~~", "write LIKE");
        } else if (isDoubled(at, ">")) {
            return refusal(at, "the operator >>", "divide by a power of 2");
        }
        return word.equals("|") && !token(at + 1).equals("|")
                ? refusal(at, "the operator |", "to concatenate strings, write ||")
                : null;
    }

    /** Returns the separators between the arguments of a call, without those of nested calls. */
    private List<String> separators(int name) {
        List<String> found = new ArrayList<>();
        int depth = 1;
        for (int at = name + 2; at < tokens.size() && depth > 0; at++) {
            String token = token(at);
            if (token.equals("(") || token.equals("[")) {
                depth++;
            } else if (token.equals(")") || token.equals("]")) {
                depth--;
            } else if (depth == 1 && SEPARATORS.contains(token)) {
                found.add(token);
            }
        }
        return found;
    }

    private boolean hasPrecision(int type) {
        return token(type + 2).matches("[0-9]+") && token(type + 3).equals(")");
    }

    private boolean isDoubled(int at, String symbol) {
        return token(at).equals(symbol)
                && token(at + 1).equals(symbol)
                && offsets.get(at + 1) == offsets.get(at) + 1;
    }

    private static boolean endsOperand(String token) {
        return (Character.isLetterOrDigit(token.charAt(0)) || token.charAt(0) == '_')
                ? (PostgresWords.isName(token) && !token.equals("by"))
                        || token.equals("null")
                        || token.equals("end")
                : ")]?'\"".contains(token);
    }

    private String token(int at) {
        return at < tokens.size() ? tokens.get(at) : "";
    }

    private SqlException refusal(int at, String what, String hint) {
        return Errors.error(
                SqlState.FEATURE_NOT_SUPPORTED,
                what + " is not supported",
                hint,
                offsets.get(at) + 1);
    }
}
