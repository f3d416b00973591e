package io.nextval.sql.statement;

import io.nextval.sql.model.QualifiedName;

import org.jspecify.annotations.Nullable;

/**
 * {@code ALTER SEQUENCE name QUOTA KEYS n ACCOUNTS n}, with one of the two or both.
 *
 * @param keys a count, {@link #DEFAULT} or {@link #UNLIMITED}; null if it was not specified
 * @param accounts likewise
 */
public record AlterSequenceQuota(QualifiedName name, @Nullable Long keys, @Nullable Long accounts)
        implements Statement {
    public static final long DEFAULT = -1;
    public static final long UNLIMITED = Long.MAX_VALUE;

    /** A limit as it is written in SQL. */
    public static String text(long limit) {
        return limit == DEFAULT
                ? "DEFAULT"
                : limit == UNLIMITED ? "UNLIMITED" : Long.toString(limit);
    }
}
