package io.nextval.server.endpoint.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.util.List;

@Timeout(10)
final class StandbyTest {
    private boolean anyLeader;
    private final Standby standby = new Standby(() -> anyLeader);

    @AfterEach
    void close() {
        standby.close();
    }

    private void sample(boolean leader, int times) {
        anyLeader = leader;
        for (int i = 0; i < times; i++) {
            standby.sample();
        }
    }

    @Test
    void electionsDoNotAddUpToAnOutage() {
        for (int i = 0; i < 3; i++) {
            sample(false, Standby.LEADERLESS_SAMPLES - 1);
            assertThat(standby.isOn()).isFalse();
            sample(true, 1);
        }
    }

    @Test
    void lastsUntilAnyGroupHasALeader() {
        sample(false, 3 * Standby.LEADERLESS_SAMPLES);
        assertThat(standby.isOn()).isTrue();
        sample(true, 1);
        assertThat(standby.isOn()).isFalse();
        assertThat(standby.answer("SHOW transaction_read_only")).isNull();
    }

    @Test
    void answersOnlyTheQuestionsForItsRole() {
        sample(false, Standby.LEADERLESS_SAMPLES);

        assertThat(standby.answer(" show\nTRANSACTION_READ_ONLY ")).containsExactly("on");
        assertThat(standby.answer("SELECT current_setting('transaction_read_only')"))
                .containsExactly("on");
        assertThat(standby.answer("select pg_catalog.pg_is_in_recovery() as r"))
                .containsExactly(true);
        assertThat(
                        List.of(
                                "SHOW default_transaction_read_only",
                                "SELECT pg_is_in_recovery(), nextval('orders')",
                                "SELECT 'show transaction_read_only'"))
                .allSatisfy(sql -> assertThat(standby.answer(sql)).isNull());
    }
}
