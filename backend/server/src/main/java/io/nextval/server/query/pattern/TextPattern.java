package io.nextval.server.query.pattern;

import io.nextval.server.query.value.Budget;

import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlOperator;

/** What the right side of LIKE, SIMILAR TO or {@code ~} says. */
public interface TextPattern {
    /** Makes a pattern of a text; throws {@code QueryException} if it is none. */
    interface Maker {
        /**
         * Makes a pattern.
         *
         * @param escape the character before what stands for itself, empty for none
         */
        TextPattern make(String pattern, String escape);
    }

    boolean matches(String text, Budget budget);

    /** Returns what makes the patterns of an operator. */
    static Maker maker(SqlOperator operator) {
        SqlKind kind = operator.getKind();
        if (kind == SqlKind.LIKE) {
            boolean ignoreCase = operator.getName().endsWith("ILIKE");
            return (pattern, escape) -> {
                LikePattern like = LikePattern.of(pattern, escape, ignoreCase);
                return (text, budget) -> like.matches(text);
            };
        } else if (kind == SqlKind.SIMILAR) {
            return (pattern, escape) -> RegularExpression.similar(pattern, escape)::matches;
        }
        boolean ignoreCase = kind == SqlKind.POSIX_REGEX_CASE_INSENSITIVE;
        boolean wanted = !operator.getName().startsWith("NEGATED");
        return (pattern, escape) -> {
            RegularExpression expression = RegularExpression.of(pattern, ignoreCase);
            return (text, budget) -> expression.matches(text, budget) == wanted;
        };
    }
}
