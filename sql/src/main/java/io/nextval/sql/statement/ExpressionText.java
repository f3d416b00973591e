package io.nextval.sql.statement;

import io.nextval.rules.SqlQuotes;
import io.nextval.sql.model.Identifier;

import org.jspecify.annotations.Nullable;

import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;
import java.util.StringJoiner;

/** Writes expressions as canonical SQL, and names columns that have no alias. */
public final class ExpressionText {
    /** PostgreSQL's label of a column that has no name. */
    public static final String NO_LABEL = "?column?";

    private ExpressionText() {}

    static String of(Expression expression) {
        return of(expression, null);
    }

    /**
     * @param column the text of every column; null for its name
     */
    static String of(Expression expression, @Nullable String column) {
        if (expression instanceof Expression.NextValue next) {
            return "nextval(" + sequence(next.sequence()) + ")";
        } else if (expression instanceof Expression.CurrentValue current) {
            return "currval(" + sequence(current.sequence()) + ")";
        } else if (expression instanceof Expression.SetValue set) {
            String called = set.called().equals(Expression.Literal.TRUE) ? "" : of(set.called());
            return "setval("
                    + sequence(set.sequence())
                    + ", "
                    + of(set.value())
                    + (called.isEmpty() ? ")" : ", " + called + ")");
        } else if (expression instanceof Expression.NumberFor number) {
            return "number_for(" + sequence(number.sequence()) + ", " + of(number.key()) + ")";
        } else if (expression instanceof Expression.Cast cast) {
            return "CAST(" + of(cast.operand(), column) + " AS " + cast.typeName() + ")";
        } else if (expression instanceof Expression.SessionValue session) {
            return session(session.name());
        } else if (expression instanceof Expression.Literal literal) {
            return literal(literal);
        } else if (expression instanceof Expression.Call call) {
            return call(call, column);
        } else if (expression instanceof Expression.Column
                || expression instanceof Expression.SeriesValue) {
            return column != null ? column : Identifier.quoteIfNeeded(label(expression));
        }
        return expression instanceof Expression.LastValue ? "lastval()" : "?";
    }

    private static String call(Expression.Call call, @Nullable String column) {
        List<String> operands = call.operands().stream().map(each -> of(each, column)).toList();
        if (call.isOperator()) {
            return operands.size() == 1
                    ? "(" + call.name() + " (" + operands.get(0) + "))"
                    : "(" + String.join(" " + call.name() + " ", operands) + ")";
        }
        String separator = call.name().equals("extract") ? " FROM " : ", ";
        boolean star = operands.isEmpty() && call.name().equals("count");
        return call.name() + "(" + (star ? "*" : String.join(separator, operands)) + ")";
    }

    static String of(ForwardSetval set) {
        String name = set.sequence().toSql();
        Expression bound = set.bound();
        String value =
                bound == null ? "greatest(last_value, " + of(set.value()) + ")" : of(set.value());
        return "SELECT setval("
                + SqlQuotes.literal(name)
                + ", "
                + value
                + ")"
                + (set.label().equals("setval")
                        ? ""
                        : " AS " + Identifier.quoteIfNeeded(set.label()))
                + " FROM "
                + name
                + (bound == null ? "" : " WHERE last_value < " + of(bound));
    }

    static String of(AccountCall call) {
        StringJoiner arguments = new StringJoiner(", ", call.function().word() + '(', ")");
        arguments.add(sequence(call.sequence()));
        call.numbers().forEach(number -> arguments.add(of(number)));
        if (call.reason() != null) {
            arguments.add((call.numbers().isEmpty() ? "reason => " : "") + of(call.reason()));
        }
        call.named().stream()
                .map(NamedArgument::name)
                .distinct()
                .forEach(
                        name ->
                                arguments.add(
                                        CounterText.of(NamedArgument.all(call.named(), name))));
        boolean plain = call.label().equals(call.function().word());
        return arguments + (plain ? "" : " AS " + Identifier.quoteIfNeeded(call.label()));
    }

    /** Returns the label of a column without an alias: PostgreSQL's. */
    public static String label(Expression expression) {
        if (expression instanceof Expression.NextValue) {
            return "nextval";
        } else if (expression instanceof Expression.CurrentValue) {
            return "currval";
        } else if (expression instanceof Expression.LastValue) {
            return "lastval";
        } else if (expression instanceof Expression.SetValue) {
            return "setval";
        } else if (expression instanceof Expression.NumberFor) {
            return "number_for";
        } else if (expression instanceof Expression.SessionValue session) {
            return session.name();
        } else if (expression instanceof Expression.Call call) {
            return call.isOperator() ? NO_LABEL : call.name();
        } else if (expression instanceof Expression.Column column) {
            return column.name();
        } else if (expression instanceof Expression.SeriesValue series) {
            return series.name();
        } else if (expression instanceof Expression.Cast cast) {
            String inner = label(cast.operand());
            boolean unnamed =
                    inner.equals(NO_LABEL)
                            || (cast.operand() instanceof Expression.Cast below
                                    && inner.equals(typeLabel(below)));
            return unnamed ? typeLabel(cast) : inner;
        }
        return NO_LABEL;
    }

    private static String typeLabel(Expression.Cast cast) {
        int limits = cast.typeName().indexOf('(');
        return limits < 0 ? cast.typeName() : cast.typeName().substring(0, limits);
    }

    static String sequence(SequenceReference sequence) {
        if (sequence instanceof SequenceReference.Computed computed) {
            return of(computed.name());
        }
        return sequence instanceof SequenceReference.Named named
                ? SqlQuotes.literal(named.name().toSql())
                : "?";
    }

    private static String session(String name) {
        return switch (name) {
            case "version", "now", "current_database" -> name + "()";
            default -> name;
        };
    }

    private static String literal(Expression.Literal literal) {
        Object value = literal.value();
        if (value instanceof String text) {
            return SqlQuotes.literal(text);
        }
        if (value instanceof BigDecimal number) {
            return number.scale() > 0
                    ? number.toPlainString()
                    : number.unscaledValue() + "E" + -number.scale();
        }
        return String.valueOf(value).toUpperCase(Locale.ROOT);
    }
}
