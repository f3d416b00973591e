package io.nextval.server.query.view;

import io.nextval.server.query.run.SequenceRow;
import io.nextval.server.state.view.CounterSummary;
import io.nextval.server.state.view.SequenceUsage;
import io.nextval.sql.statement.AlterSequenceQuota;

import org.jspecify.annotations.Nullable;

import java.util.Locale;

/**
 * The rows of {@code nextval.sequence_usage}: keys, accounts and counters, counted, and their
 * quotas.
 */
final class UsageRows {
    private UsageRows() {}

    /**
     * @param readable whether the user may read the sequence's position; else the counts are NULL
     */
    static @Nullable Object[] of(SequenceRow sequence, boolean readable) {
        SequenceUsage sequenceUsage = sequence.info().sequenceUsage();
        CounterSummary counters = sequenceUsage.counters();
        return new @Nullable Object[] {
            sequence.schema(),
            sequence.name(),
            readable ? (Long) sequenceUsage.keys() : null,
            quota(sequenceUsage.quota().keys()),
            readable && sequence.definition().accounts() ? (Long) sequenceUsage.accounts() : null,
            quota(sequenceUsage.quota().accounts()),
            readable ? sequenceUsage.forgotten() : null,
            readable && counters != null ? (Long) counters.count() : null,
            counters == null ? null : quota(counters.quota())
        };
    }

    private static String quota(long limit) {
        return AlterSequenceQuota.text(limit).toLowerCase(Locale.ROOT);
    }
}
