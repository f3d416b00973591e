package io.nextval.sql.statement;

import io.nextval.sql.model.QualifiedName;

/**
 * {@code ALTER SEQUENCE name ADD OPTIMIZER 'pooled 50' [INSTEAD OF 'pooled-lo 50']}: records how an
 * application turns the sequence's values into ids.
 *
 * @param replaced the optimizers that are no longer in use, separated by commas; may be empty
 */
public record AddOptimizer(QualifiedName name, String optimizer, String replaced)
        implements Statement {}
