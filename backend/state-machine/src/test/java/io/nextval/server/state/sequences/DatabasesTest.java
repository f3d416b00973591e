package io.nextval.server.state.sequences;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.server.state.value.SequenceName;
import io.nextval.server.state.value.StateLimits;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Which databases count as users of a sequence, for how long, and which are evicted. */
@Timeout(60)
class DatabasesTest {
    private static final long DAY = 24 * 60 * 60 * 1000;
    private static final SequenceName S = new SequenceName("public", "s");
    private static final String UNKNOWN = "it is not known which databases draw from it";

    private final Databases databases = new Databases();

    @Test
    void aDatabaseCountsForThirtyDaysAfterItWasSeen() {
        databases.add(S, "a", false, 0, Long.MAX_VALUE);
        databases.add(S, "b", false, DAY, Long.MAX_VALUE);
        assertThat(databases.others(S, "a", true, 31 * DAY - 1)).endsWith(": b");
        assertThat(databases.others(S, "a", true, 31 * DAY)).isNull();
        databases.add(S, "b", false, 40 * DAY, Long.MAX_VALUE);
        assertThat(databases.others(S, "a", true, 41 * DAY)).endsWith(": b");
        assertThat(databases.others(S, "b", true, 41 * DAY)).isNull();
    }

    @Test
    void drawsBeforeTheFirstReportCountAsAnUnknownDatabase() {
        assertThat(databases.others(S, "a", true, 0)).isEqualTo(UNKNOWN);
        assertThat(databases.others(S, "a", false, 0)).isNull();
        databases.add(S, "a", true, 0, Long.MAX_VALUE);
        assertThat(databases.others(S, "a", true, 29 * DAY)).isEqualTo(UNKNOWN);
        assertThat(databases.others(S, "a", true, 30 * DAY)).isNull();
    }

    @Test
    void evictsTheLeastRecentlySeenDatabase() {
        for (int i = 0; i < 17; i++) {
            databases.add(S, "db" + i, false, i, Long.MAX_VALUE);
        }
        assertThat(databases.uses()).isEqualTo(16);
        assertThat(databases.all().iterator().next().getValue().get(0).database()).isEqualTo("db1");
        assertThat(databases.others(S, "db16", true, 17))
                .isEqualTo("other databases draw from it: db12, db13, db14, db15 and 11 more");
    }

    @Test
    void assumesUnknownDatabasesAfterANameIsEvicted() {
        databases.add(S, "a", false, 0, Long.MAX_VALUE);
        for (int i = 0; i < StateLimits.DATABASES_PER_GROUP_MAX; i++) {
            databases.add(new SequenceName("public", "s" + i), "a", false, DAY, Long.MAX_VALUE);
        }
        assertThat(databases.uses()).isEqualTo(StateLimits.DATABASES_PER_GROUP_MAX);
        SequenceName known = new SequenceName("public", "s7");
        assertThat(databases.others(known, "a", true, 30 * DAY - 1)).isEqualTo(UNKNOWN);
        assertThat(databases.others(known, "a", true, 30 * DAY)).isNull();
    }
}
