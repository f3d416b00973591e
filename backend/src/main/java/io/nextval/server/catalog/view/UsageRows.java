package io.nextval.server.catalog.view;

import io.nextval.server.catalog.run.SequenceRow;
import io.nextval.server.state.Holdings;
import io.nextval.sql.statement.AlterSequenceQuota;

import org.jspecify.annotations.Nullable;

import java.util.Locale;

/** The rows of {@code nextval.sequence_usage}: keys and accounts, counted, and their quotas. */
final class UsageRows {
    private UsageRows() {}

    /**
     * @param readable whether the user may know how far the sequence is; else the counts are NULL
     */
    static @Nullable Object[] of(SequenceRow sequence, boolean readable) {
        Holdings holdings = sequence.info().holdings();
        return new @Nullable Object[] {
            sequence.schema(),
            sequence.name(),
            readable ? (Long) holdings.keys() : null,
            quota(holdings.quota().keys()),
            readable && sequence.definition().accounts() ? (Long) holdings.accounts() : null,
            quota(holdings.quota().accounts()),
            readable ? holdings.forgotten() : null
        };
    }

    private static String quota(long limit) {
        return AlterSequenceQuota.text(limit).toLowerCase(Locale.ROOT);
    }
}
