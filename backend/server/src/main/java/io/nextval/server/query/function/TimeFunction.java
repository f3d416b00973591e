package io.nextval.server.query.function;

import io.nextval.jdbc.functions.time.TimeRoutine;
import io.nextval.server.query.run.Operator.Scalar;
import io.nextval.server.query.value.Types;

import org.apache.calcite.sql.SqlFunction;
import org.apache.calcite.sql.SqlFunctionCategory;
import org.apache.calcite.sql.SqlKind;

import java.util.ArrayList;
import java.util.List;

/** A call of a {@link TimeRoutine} in a plan. */
public final class TimeFunction extends SqlFunction {
    private final transient TimeRoutine routine;

    public TimeFunction(TimeRoutine routine) {
        super(
                routine.name(),
                SqlKind.OTHER_FUNCTION,
                binding -> Types.nullable(binding.getTypeFactory(), routine.result()),
                null,
                null,
                SqlFunctionCategory.TIMEDATE);
        this.routine = routine;
    }

    /** Returns the call's evaluator. The operands must have the routine's types. */
    public Scalar scalar(List<Scalar> operands) {
        return (run, row) -> {
            List<Object> arguments = new ArrayList<>(operands.size());
            for (Scalar operand : operands) {
                Object value = operand.value(run, row);
                if (value != null) {
                    arguments.add(value);
                } else if (!routine.ignoresNull()) {
                    return null;
                }
            }
            return routine.apply(arguments, run.clock());
        };
    }
}
