package io.nextval.server.query.pattern;

import io.nextval.server.query.value.Budget;

import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlOperator;

/** The compiled right operand of LIKE, SIMILAR TO or {@code ~}. */
public interface TextPattern {
    /** Compiles a pattern; throws {@code QueryException} if it is invalid. */
    interface Maker {
        /**
         * Makes a pattern.
         *
         * @param escape the escape character, empty for none
         */
        TextPattern make(String pattern, String escape);
    }

    boolean matches(String text, Budget budget);

    /** Estimates the memory that this pattern takes beyond its source text. */
    default long bytes() {
        return 0;
    }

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
            return (pattern, escape) -> of(RegularExpression.similar(pattern, escape), true);
        }
        boolean ignoreCase = kind == SqlKind.POSIX_REGEX_CASE_INSENSITIVE;
        boolean wanted = !operator.getName().startsWith("NEGATED");
        return (pattern, escape) -> of(RegularExpression.of(pattern, ignoreCase), wanted);
    }

    private static TextPattern of(RegularExpression expression, boolean wanted) {
        return new TextPattern() {
            @Override
            public boolean matches(String text, Budget budget) {
                return expression.matches(text, budget) == wanted;
            }

            @Override
            public long bytes() {
                return expression.bytes();
            }
        };
    }
}
