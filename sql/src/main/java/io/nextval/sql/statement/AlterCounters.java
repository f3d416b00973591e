package io.nextval.sql.statement;

import io.nextval.sql.model.Days;
import io.nextval.sql.model.QualifiedName;

/**
 * {@code ALTER SEQUENCE name} with {@code CLOSE BEFORE 'date'}, {@code NEW COUNTERS SKIP n} or
 * {@code QUOTA COUNTERS n}.
 *
 * @param value a day of {@link Days}, a count, or a limit of {@link AlterSequenceQuota}
 */
public record AlterCounters(QualifiedName name, Setting setting, long value) implements Statement {
    /** The setting to change. Log entries store the position. */
    public enum Setting {
        CLOSE_BEFORE,
        NEW_COUNTERS_SKIP,
        QUOTA
    }

    /** What follows the name of the sequence. */
    public String clause() {
        return switch (setting) {
            case CLOSE_BEFORE -> "CLOSE BEFORE '" + Days.text((int) value) + "'";
            case NEW_COUNTERS_SKIP -> "NEW COUNTERS SKIP " + value;
            case QUOTA -> "QUOTA COUNTERS " + AlterSequenceQuota.text(value);
        };
    }
}
