package io.nextval.server.query.view;

import io.nextval.server.query.run.Execution;
import io.nextval.server.query.run.Operator;
import io.nextval.server.query.run.SequenceChoice;
import io.nextval.server.state.value.SequenceName;

import org.jspecify.annotations.Nullable;

import java.util.function.Function;

/**
 * One use of a relation in a plan.
 *
 * @param relation the relation to read
 * @param schema the value that the sequences' schema must equal; null if unknown
 * @param name the value that their name must equal; null if unknown
 * @param choice further restrictions, used if no other scan reads sequences
 */
public record Scan(
        Relation relation,
        Operator.@Nullable Scalar schema,
        Operator.@Nullable Scalar name,
        Function<Execution, SequenceChoice> choice) {

    /** Creates a scan with only equality conditions. */
    public Scan(
            Relation relation, Operator.@Nullable Scalar schema, Operator.@Nullable Scalar name) {
        this(relation, schema, name, run -> SequenceChoice.ALL);
    }

    /** The name that the conditions require; null if they require none, or compare with NULL. */
    public @Nullable SequenceName only(Execution run) {
        @Nullable Object[] noRow = {};
        return schema != null
                        && name != null
                        && schema.value(run, noRow) instanceof String inSchema
                        && name.value(run, noRow) instanceof String called
                ? new SequenceName(inSchema, called)
                : null;
    }
}
