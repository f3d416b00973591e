package io.nextval.server.soak.faults;

import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nextval.testkit.history.HealthySpan;

import org.junit.jupiter.api.Test;

import java.sql.SQLTransientException;
import java.util.List;

class UnansweredQueriesTest {
    private static final long SECOND = 1_000_000_000L;

    @Test
    void outagesExplainATimeout() {
        assertThatNoException()
                .isThrownBy(
                        () ->
                                check(
                                        100,
                                        160,
                                        healthy(0, 101),
                                        healthy(120, 123),
                                        healthy(200, 300)));
    }

    @Test
    void aTimeoutWithAHealthyQuorumIsAViolation() {
        assertThatThrownBy(
                        () ->
                                check(
                                        100,
                                        160,
                                        healthy(0, 106),
                                        healthy(155, 170),
                                        healthy(200, 300)))
                .hasMessageContaining("healthy for 11000 ms");
    }

    @Test
    void aFailureBeforeTheTimeoutIsAViolation() {
        assertThatThrownBy(() -> check(100, 105)).hasMessageContaining("failed after 5000 ms");
    }

    private static HealthySpan healthy(int fromSecond, int untilSecond) {
        return new HealthySpan(fromSecond * SECOND, untilSecond * SECOND);
    }

    private static void check(int fromSecond, int untilSecond, HealthySpan... spans) {
        UnansweredQueries queries = new UnansweredQueries();
        queries.add(fromSecond * SECOND, untilSecond * SECOND, new SQLTransientException());
        queries.assertCausedByOutages(List.of(spans));
    }
}
