package io.nextval.sql.statement;

import io.nextval.sql.QualifiedName;

/**
 * {@code ALTER SEQUENCE name} with {@code CLOSE BEFORE 'date'}, {@code NEW COUNTERS SKIP n} or
 * {@code QUOTA COUNTERS n}.
 *
 * @param value a day of {@link Days}, a count, or a limit of {@link AlterSequenceQuota}
 */
public record AlterCounters(QualifiedName name, Setting setting, long value) implements Statement {
    /** What is changed. Log entries store the position. */
    public enum Setting {
        CLOSE_BEFORE,
        NEW_COUNTERS_SKIP,
        QUOTA
    }
}
