package io.nextval.sql.statement;

import io.nextval.sql.model.QualifiedName;

/** Which sequence a function is asked about. */
public sealed interface SequenceReference {

    /** A sequence that the statement names. */
    record Named(QualifiedName name) implements SequenceReference {}

    /**
     * A parameter names it, as in {@code nextval(?)}; {@code Parser.sequenceName} reads the value.
     *
     * @param parameter 1 for the first {@code ?} of the text
     */
    record Argument(int parameter) implements SequenceReference {}

    /** An expression without sequence functions names it, as in {@code nextval('doc_' || ?)}. */
    record Computed(Expression name) implements SequenceReference {}
}
