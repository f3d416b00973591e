package io.nextval.sql.statement;

import io.nextval.sql.model.QualifiedName;

import org.jspecify.annotations.Nullable;

/**
 * One of PostgreSQL's idioms for a {@code setval} that only moves forward: {@code SELECT
 * setval('s', greatest(last_value, n)) FROM s}, or {@code SELECT setval('s', n) FROM s WHERE
 * last_value < n}.
 *
 * @param label of its column
 * @param value an expression without sequence functions
 * @param bound what WHERE compares {@code last_value} with; null for the form with {@code greatest}
 */
public record ForwardSetval(
        String label,
        QualifiedName sequence,
        Expression value,
        @Nullable Expression bound,
        int parameterCount)
        implements Statement {
    /** What to do about a setval that could move a sequence backward. */
    public static final String HINT =
            "SELECT advance('name', n) moves a sequence forward atomically, and never backward";
}
