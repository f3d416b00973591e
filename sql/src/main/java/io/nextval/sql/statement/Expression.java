package io.nextval.sql.statement;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;

/** A value in a statement: a sequence function, a constant, a parameter, or a call over these. */
public sealed interface Expression {

    /** Returns the sequence that this function names; null if it is none or names none. */
    default @Nullable SequenceReference sequence() {
        return null;
    }

    /** Returns the expressions directly below this one, apart from a computed sequence name. */
    default List<Expression> operands() {
        return List.of();
    }

    /** Returns whether this is a call of a sequence function. */
    default boolean isSequenceCall() {
        return sequence() != null || this instanceof LastValue;
    }

    /** Returns all expressions below this one and then itself, in the order of evaluation. */
    default List<Expression> nodes() {
        List<Expression> nodes = new ArrayList<>();
        collect(this, nodes);
        return nodes;
    }

    private static void collect(Expression expression, List<Expression> nodes) {
        for (Expression operand : expression.operands()) {
            collect(operand, nodes);
        }
        nodes.add(expression);
    }

    /** Returns the same expression with each reference to a sequence replaced. */
    default Expression renamed(UnaryOperator<SequenceReference> names) {
        if (this instanceof NextValue next) {
            return new NextValue(names.apply(next.sequence()));
        } else if (this instanceof CurrentValue current) {
            return new CurrentValue(names.apply(current.sequence()));
        } else if (this instanceof SetValue set) {
            return new SetValue(
                    names.apply(set.sequence()),
                    set.value().renamed(names),
                    set.called().renamed(names));
        } else if (this instanceof NumberFor number) {
            return new NumberFor(names.apply(number.sequence()), number.key());
        } else if (this instanceof Cast cast) {
            return new Cast(cast.operand().renamed(names), cast.typeName());
        } else if (this instanceof Call call) {
            return new Call(
                    call.name(),
                    call.operands().stream().map(each -> each.renamed(names)).toList());
        }
        return this;
    }

    /** The next number: {@code nextval('s')}, {@code NEXT VALUE FOR s}, {@code s.nextval}. */
    record NextValue(SequenceReference sequence) implements Expression {}

    /** The session's last number of a sequence: {@code currval('s')}, {@code s.currval}. */
    record CurrentValue(SequenceReference sequence) implements Expression {}

    /** The session's last number of any sequence: {@code lastval()}. */
    record LastValue() implements Expression {}

    /**
     * Sets a sequence: {@code setval('s', value [, called])}; gives the value back.
     *
     * @param value a bigint, or null
     * @param called whether the value counts as handed out
     */
    record SetValue(SequenceReference sequence, Expression value, Expression called)
            implements Expression {
        @Override
        public List<Expression> operands() {
            return List.of(value, called);
        }
    }

    /**
     * The number of a key: {@code number_for('s', 'key')}. It is the only sequence function of its
     * statement, which has one column and one row.
     *
     * @param key an expression without sequence functions in any number of {@link Cast}s, which may
     *     also be to {@code uuid} and {@code bytea}; see {@link io.nextval.sql.model.KeyText}
     */
    record NumberFor(SequenceReference sequence, Expression key) implements Expression {
        @Override
        public List<Expression> operands() {
            return List.of(key);
        }
    }

    /**
     * A constant.
     *
     * @param value null, a {@link Long}, a {@link java.math.BigDecimal}, a {@link String} or a
     *     {@link Boolean}
     * @param typeName {@code int4}, {@code int8}, {@code numeric}, {@code text} or {@code bool}
     */
    record Literal(@Nullable Object value, String typeName) implements Expression {
        /** {@code TRUE}. */
        public static final Literal TRUE = new Literal(true, "bool");

        /** Returns an integer constant; its type is int4 if it fits, else int8. */
        public static Literal ofInteger(long value) {
            return new Literal(value, value == (int) value ? "int4" : "int8");
        }
    }

    /**
     * A {@code ?}.
     *
     * @param index 1 for the first {@code ?} of the text
     */
    record Parameter(int index) implements Expression {}

    /**
     * {@code CAST(operand AS type)}, {@code operand::type}.
     *
     * @param typeName {@code int2}, {@code int4}, {@code int8}, {@code numeric}, {@code float8},
     *     {@code text}, {@code bool}, {@code timestamptz}, {@code timestamp}, {@code date}, {@code
     *     interval}, {@code varchar(n)} or {@code numeric(p,s)}
     */
    record Cast(Expression operand, String typeName) implements Expression {
        @Override
        public List<Expression> operands() {
            return List.of(operand);
        }
    }

    /**
     * An operator, a function or an aggregate.
     *
     * @param name the operator's symbol or the function's name in lower case
     * @param operands none for {@code count(*)}
     */
    record Call(String name, List<Expression> operands) implements Expression {
        /** The names of the aggregates. */
        public static final Set<String> AGGREGATES = Set.of("min", "max", "count", "array_agg");

        public Call {
            operands = List.copyOf(operands);
        }

        public boolean isOperator() {
            return !Character.isLetter(name.charAt(0));
        }

        public boolean isAggregate() {
            return AGGREGATES.contains(name);
        }
    }

    /** A column of {@link Select#subquery}, counted from 0. */
    record Column(int index, String name) implements Expression {}

    /** The column of {@code generate_series}. */
    record SeriesValue(String name) implements Expression {}

    /**
     * A property of the session.
     *
     * @param name {@code version}, {@code current_user}, {@code session_user}, {@code user}, {@code
     *     current_schema}, {@code current_catalog}, {@code current_database}, {@code now}, {@code
     *     current_date} or {@code localtimestamp}
     */
    record SessionValue(String name) implements Expression {}
}
