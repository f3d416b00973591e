package io.nextval.server.cli.attach;

import io.nextval.numbering.sql.catalog.TableCatalog.Field;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Whether any row, present or future, can meet two conditions.
 *
 * <p>The database evaluates both for each value that one column can have: the literals that they
 * compare it with, any other value, and NULL. Everything else is unknown, so a result of true or
 * false holds for every row with that value.
 */
enum Overlap {
    NONE,
    POSSIBLE,
    CERTAIN;

    private static final String LITERAL = "'(?:[^'\\\\]|'')*+'|-?\\d++|true|false";
    private static final Pattern LITERALS = Pattern.compile("(?i)" + LITERAL);
    private static final Pattern NULL_TEST = Pattern.compile("(?i)\\bIS\\s++(NOT\\s++)?NULL\\b");

    /** Matches a text, or a column (1) by itself, or with an operator (2) and its operand (3). */
    private static final Pattern TERM =
            Pattern.compile(
                    "(?iU)'[^']*+'|(?<=\\(|\\bAND|\\bOR|\\bNOT)\\s*+(?!NOT\\b)(\\b\\w++|\"[^\"]++\"|`[^`]++`)\\s*+(?:(=|<>|!=|(?:NOT\\s++)?IN|IS(?:\\s++NOT)?)\\s*+(%1$s|NULL|\\((?:\\s*+(?:%1$s)\\s*+,?)++\\)))?(?=\\s*+(?:\\)|AND\\b|OR\\b))"
                            .formatted(LITERAL));

    /** Judges two conditions, each in parentheses, that are joined by AND. */
    static Overlap of(TargetTable target, String both) throws SQLException {
        if (!target.isValid(both)) {
            return POSSIBLE;
        } else if (target.hasRow(both)) {
            return CERTAIN;
        } else if (!TargetTable.isPlain(both)
                || Constraints.HIDES_NULL.matcher(LITERALS.matcher(both).replaceAll("0")).find()
                || NULL_TEST.matcher(TERM.matcher(both).replaceAll("")).find()) {
            return POSSIBLE;
        }
        for (Field column : target.catalog().mentioned(both)) {
            List<String> results = new ArrayList<>();
            for (String literal : literals(target, both, column)) {
                results.add(evaluate(target, both, column, literal));
            }
            if (results.contains("1")) {
                return CERTAIN;
            }
            results.add(evaluate(target, both, column, ""));
            results.add(evaluate(target, both, column, "NULL"));
            if (results.stream().allMatch("0"::equals)) {
                return NONE;
            }
        }
        return POSSIBLE;
    }

    private static List<String> literals(TargetTable target, String both, Field column) {
        return TERM.matcher(both)
                .results()
                .filter(term -> isOf(target, term, column))
                .flatMap(
                        term ->
                                LITERALS.matcher(
                                                term.group(3) == null
                                                        ? "true false"
                                                        : term.group(3))
                                        .results())
                .map(MatchResult::group)
                .distinct()
                .toList();
    }

    /** A column by itself is a term only if it can be a flag. */
    private static boolean isOf(TargetTable target, MatchResult term, Field column) {
        return term.group(1) != null
                && column.equals(target.catalog().field(term.group(1)))
                && (term.group(2) != null || column.type().matches("(?i)bool.*|tinyint.*"));
    }

    /**
     * Returns 1 for true, 0 for false, and 2 for unknown.
     *
     * @param value a literal, NULL, or empty for a value that the conditions do not name
     */
    private static String evaluate(TargetTable target, String both, Field column, String value)
            throws SQLException {
        String sql =
                TERM.matcher(both)
                        .replaceAll(
                                term ->
                                        Matcher.quoteReplacement(
                                                with(term, isOf(target, term, column), value)));
        String query = "SELECT CASE WHEN %1$s THEN 1 WHEN NOT (%1$s) THEN 0 ELSE 2 END FROM %2$s";
        return target.session().rows(query.formatted(sql, target.unknownRow())).get(0).get(0);
    }

    /** NULL is compared like an unnamed value, because an unknown term makes no condition true. */
    private static String with(MatchResult term, boolean isOfColumn, String value) {
        String operator = term.group(2) == null ? "" : term.group(2);
        boolean isNullTest = operator.matches("(?is)IS.*");
        if (!isOfColumn) {
            return isNullTest ? " (1 = NULL) " : term.group();
        } else if (value.isEmpty() || value.equals("NULL")) {
            boolean isNegated = operator.matches("(?is)|<>|!=|.*NOT.*");
            return isNegated == (isNullTest && !value.isEmpty()) ? " (1 = 0) " : " (1 = 1) ";
        }
        // The CASE gives the value the type and the collation of the column.
        return " CASE WHEN 1 = 0 THEN %s ELSE %s END %s %s "
                .formatted(term.group(1), value, operator, operator.isEmpty() ? "" : term.group(3));
    }
}
