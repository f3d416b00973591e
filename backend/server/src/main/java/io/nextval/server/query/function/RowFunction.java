package io.nextval.server.query.function;

import io.nextval.jdbc.functions.value.ArrayTexts;
import io.nextval.jdbc.functions.value.ValueCasts;
import io.nextval.server.query.run.Execution;
import io.nextval.server.query.run.Operator;
import io.nextval.server.query.run.Operator.Scalar;
import io.nextval.server.query.value.QueryException;
import io.nextval.server.query.value.Types;
import io.nextval.sql.error.SqlState;

import org.apache.calcite.sql.SqlFunction;
import org.apache.calcite.sql.SqlFunctionCategory;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlTableFunction;
import org.apache.calcite.sql.type.InferTypes;
import org.apache.calcite.sql.type.ReturnTypes;
import org.apache.calcite.sql.type.SqlOperandTypeChecker;
import org.apache.calcite.sql.type.SqlReturnTypeInference;
import org.jspecify.annotations.Nullable;

import java.util.Iterator;
import java.util.List;

/** A table function in FROM: {@code generate_series(1, 9)}, {@code unnest(array)}. */
public final class RowFunction extends SqlFunction implements SqlTableFunction {
    public static final String SERIES = "generate_series";
    public static final String UNNEST = "unnest";
    public static final String KEYWORDS = "pg_get_keywords";

    private static final long serialVersionUID = 1;

    RowFunction(String name, SqlOperandTypeChecker arguments) {
        super(
                name,
                SqlKind.OTHER_FUNCTION,
                ReturnTypes.CURSOR,
                InferTypes.FIRST_KNOWN,
                arguments,
                SqlFunctionCategory.USER_DEFINED_TABLE_FUNCTION);
    }

    @Override
    public SqlReturnTypeInference getRowTypeInference() {
        if (getName().equals(KEYWORDS)) {
            return call -> Keywords.rowType(call.getTypeFactory());
        }
        String type = getName().equals(SERIES) ? "int8" : "text";
        return call ->
                call.getTypeFactory()
                        .builder()
                        .add(getName(), Types.nullable(call.getTypeFactory(), type))
                        .build();
    }

    /** Returns the operator that produces the rows. */
    public static Operator operator(String name, List<Scalar> arguments) {
        return run -> {
            @Nullable Object[] values = new @Nullable Object[arguments.size()];
            for (int i = 0; i < values.length; i++) {
                values[i] = arguments.get(i).value(run, new @Nullable Object[0]);
                if (values[i] == null) {
                    return () -> null;
                }
            }
            if (name.equals(SERIES)) {
                return series(run, values);
            } else if (name.equals(KEYWORDS)) {
                Iterator<@Nullable Object[]> rows = Keywords.rows();
                return () -> rows.hasNext() ? rows.next() : null;
            }
            Iterator<@Nullable String> elements =
                    ArrayTexts.elements(String.valueOf(values[0])).iterator();
            return () -> elements.hasNext() ? new @Nullable Object[] {elements.next()} : null;
        };
    }

    private static Operator.Cursor series(Execution run, @Nullable Object[] bounds) {
        long step = bounds.length > 2 ? number(bounds[2]) : 1;
        if (step == 0) {
            throw new QueryException(
                    SqlState.INVALID_PARAMETER_VALUE, "step size cannot equal zero");
        }
        return new Operator.Cursor() {
            private final long last = number(bounds[1]);
            private long next = number(bounds[0]);
            private boolean over;

            @Override
            public @Nullable Object @Nullable [] next() {
                run.budget().step();
                if (over || (step > 0 ? next > last : next < last)) {
                    return null;
                }
                long value = next;
                next += step;
                over = step > 0 ? next < value : next > value;
                return new @Nullable Object[] {value};
            }
        };
    }

    private static long number(@Nullable Object value) {
        return value == null ? 0 : ValueCasts.integer(value, "int8");
    }
}
