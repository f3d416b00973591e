package io.nextval.server.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.sql.error.SqlException;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.time.Duration;

/** The forecast of the memory within minutes, in simulated time. */
@Timeout(120)
final class BurstForecastTest {
    /** Holds about 7,300 whole accounts with their keys. */
    private static final long BUDGET = 1_000_000;

    private static final Duration MINUTE = Duration.ofMinutes(1);
    private static final double HOUR_DAYS = 1.0 / 24;
    private static final String LOG =
            "WITH ACCOUNTS KEEP KEYS '%1$d minutes' SUMMARIZE AFTER '%1$d minutes'";

    @Test
    void followsABurstWithinAMinuteAndForgetsItAfterAnHour() throws SqlException {
        SimulatedInvoicing log = new SimulatedInvoicing(BUDGET, "WITH ACCOUNTS");
        log.work(1_500, MINUTE);

        assertThat(log.usedRatio()).isBetween(0.15, 0.25);
        assertThat(log.forecast().daysLeft()).isPositive().isLessThan(HOUR_DAYS);
        assertThat(log.problems().get(0).text()).contains("will be refused within a day");

        log.work(0, Duration.ofHours(1));
        assertThat(log.problems()).isEmpty();
    }

    @Test
    void followsASlowerBurstAfterALongHistory() throws SqlException {
        SimulatedInvoicing log = new SimulatedInvoicing(BUDGET, "WITH ACCOUNTS");
        log.work(2_000, Duration.ofDays(100));
        assertThat(log.problems()).isEmpty();

        for (int minute = 0; minute < 30; minute++) {
            log.work(12, MINUTE);
        }

        assertThat(log.forecast().daysLeft()).isLessThan(1);
    }

    @Test
    void takesABusyHourForNoBurst() throws SqlException {
        SimulatedInvoicing shop = new SimulatedInvoicing(BUDGET, "WITH ACCOUNTS");
        shop.work(100, MINUTE);
        assertThat(shop.problems()).isEmpty();
    }

    @Test
    void staysQuietAboutALogThatLevelsOffBelowTheBudget() throws SqlException {
        SimulatedInvoicing log = new SimulatedInvoicing(BUDGET, LOG.formatted(10));
        for (int minute = 0; minute < 30; minute++) {
            assertThat(log.work(400, MINUTE)).isNull();
            assertThat(log.problems()).as("minute %d", minute).isEmpty();
        }
        assertThat(log.usedRatio()).isGreaterThan(0.4);
    }

    @Test
    void warnsOfALogThatWouldLevelOffAboveTheBudget() throws SqlException {
        SimulatedInvoicing log = new SimulatedInvoicing(BUDGET, LOG.formatted(30));
        for (int minute = 0; minute < 5; minute++) {
            log.work(400, MINUTE);
        }
        assertThat(log.forecast().daysLeft()).isLessThan(HOUR_DAYS);
    }

    @Test
    void countsTheRangesOfABusyLogUnlessItsOldAccountsAreForgotten() throws SqlException {
        SimulatedInvoicing log = new SimulatedInvoicing(10 * BUDGET, LOG.formatted(10));
        log.work(0, Duration.ofDays(10));
        log.restoreRanges(10 * 1_728, Duration.ofSeconds(50));
        log.work(0, MINUTE);
        assertThat(log.forecast().daysLeft()).as("83 KB a day").isBetween(90.0, 105.0);
        assertThat(log.problems().get(0).advice()).contains("nextval audit --forget");

        log.forget(20_000_000);
        log.work(0, Duration.ofHours(1));
        assertThat(log.problems()).isEmpty();
    }

    @Test
    void takesARestoreForNoBurst() throws SqlException {
        SimulatedInvoicing log = new SimulatedInvoicing(BUDGET, "WITH ACCOUNTS");
        log.restoreAccounts(3_000);
        log.work(1, MINUTE);
        assertThat(log.usedRatio()).isGreaterThan(0.3);
        assertThat(log.problems()).isEmpty();
    }
}
