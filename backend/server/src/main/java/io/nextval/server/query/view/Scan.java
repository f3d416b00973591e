package io.nextval.server.query.view;

import io.nextval.server.query.run.Execution;
import io.nextval.server.query.run.Operator;
import io.nextval.server.query.run.SequenceChoice;

import org.jspecify.annotations.Nullable;

import java.util.function.Function;

/**
 * One use of a relation in a plan.
 *
 * @param relation what is read
 * @param schema what the schema of the sequences that are asked for is equal to, null if not known
 * @param name what their name is equal to, null if not known
 * @param choice what else is known of them, if this scan is the only one that reads sequences
 */
public record Scan(
        Relation relation,
        Operator.@Nullable Scalar schema,
        Operator.@Nullable Scalar name,
        Function<Execution, SequenceChoice> choice) {

    /** All that is known is what they are equal to. */
    public Scan(
            Relation relation, Operator.@Nullable Scalar schema, Operator.@Nullable Scalar name) {
        this(relation, schema, name, run -> SequenceChoice.ALL);
    }
}
