package io.nextval.server.execution.expressions;

import io.nextval.jdbc.functions.value.TypeNames;
import io.nextval.sql.error.Errors;
import io.nextval.sql.error.SqlException;
import io.nextval.sql.error.SqlState;
import io.nextval.wire.WireLimits;
import io.nextval.wire.program.ColumnSource;
import io.nextval.wire.program.ProgramColumn;

import java.util.ArrayList;
import java.util.List;

/**
 * An expression of a compiled plan with its type.
 *
 * @param type a short type name, or {@link #UNKNOWN}
 */
public record Typed(ColumnSource source, String type) {
    /** The type of a string literal, NULL or a parameter, until its context gives it one. */
    public static final String UNKNOWN = ProgramColumn.UNTYPED;

    private static final int NODES_MAX = 10_000;

    static Typed call(String function, String type, List<ColumnSource> arguments) {
        return new Typed(new ColumnSource.Call(function, type, arguments), type);
    }

    public boolean isUnknown() {
        return type.equals(UNKNOWN);
    }

    boolean isNumber() {
        return TypeNames.NUMBERS.contains(type);
    }

    boolean isTime() {
        return TypeNames.isTime(type);
    }

    boolean isArray() {
        return type.startsWith("_");
    }

    /** Returns the type as PostgreSQL writes it in messages. */
    String displayName() {
        return isArray()
                ? TypeNames.displayName(type.substring(1)) + "[]"
                : TypeNames.displayName(type);
    }

    /**
     * Returns a source and all sources below it.
     *
     * @throws SqlException 54001 if they are too many or too deep for the wire protocol
     */
    public static List<ColumnSource> nodes(ColumnSource source) throws SqlException {
        List<ColumnSource> nodes = new ArrayList<>();
        collect(source, 0, nodes);
        return nodes;
    }

    private static void collect(ColumnSource source, int depth, List<ColumnSource> nodes)
            throws SqlException {
        if (depth > WireLimits.CALL_DEPTH_MAX || nodes.size() == NODES_MAX) {
            throw Errors.error(
                    SqlState.TOO_COMPLEX,
                    "an expression has more than "
                            + WireLimits.CALL_DEPTH_MAX
                            + " levels or "
                            + NODES_MAX
                            + " parts",
                    "use concat or format instead of a long chain of ||",
                    0);
        }
        nodes.add(source);
        if (source instanceof ColumnSource.Call call) {
            for (ColumnSource argument : call.arguments()) {
                collect(argument, depth + 1, nodes);
            }
        } else if (source instanceof ColumnSource.Aggregate aggregate) {
            collect(aggregate.argument(), depth + 1, nodes);
        }
    }
}
