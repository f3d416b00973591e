package io.nextval.server.cli.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.server.cli.status.ClusterStatus.Problem;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.time.Instant;
import java.util.List;

@Timeout(30)
class WarningsTest {
    private static final String CAUSE = " at the recent rate: the memory budget will be used up";

    @ParameterizedTest
    @CsvSource({
        "in 209 days, true",
        "in 7 days, true",
        "in 6 days, false",
        "in 1 day, false",
        "within a day, false",
        "soon, false"
    })
    void aForecastLeavesTheClusterHealthyUntilItsLastWeek(String when, boolean healthy) {
        assertThat(with(forecast("invoices", when)).healthy()).isEqualTo(healthy);
    }

    @Test
    void aNameDoesNotPostponeAForecast() {
        String name = "\"a will be refused in 99 days at the recent rate: b\"";
        assertThat(with(forecast(name, "within a day")).healthy()).isFalse();
    }

    @Test
    void everyOutputShowsTheWarning() {
        Problem forecast = forecast("invoices", "in 174 days");
        ClusterStatus status = with(forecast);
        String first = "healthy, with a warning: " + forecast.text();

        assertThat(StatusText.of(status)).startsWith(first, "  cluster: summarize");
        assertThat(ScreenText.of(status, "12:00", 200, 24)).startsWith(first, "  summarize");
        assertThat(StatusJson.of(status, Instant.EPOCH))
                .contains("\"well\": true, \"problems\": [{\"kind\": \"capacity_ends\"")
                .contains("\"warning\": true");
    }

    @Test
    void aWarningHidesNoProblem() {
        Problem refused = new Problem("draws_refused", "cluster", "draws are refused", "");
        ClusterStatus status = with(refused, forecast("invoices", "in 174 days"));

        assertThat(status.healthy()).isFalse();
        assertThat(StatusText.of(status).get(0))
                .startsWith("action needed: draws are refused; draws of sequence invoices");
    }

    private static Problem forecast(String sequence, String when) {
        String text = "draws of sequence " + sequence + " will be refused " + when + CAUSE;
        return new Problem("capacity_ends", "cluster", text, "summarize");
    }

    private static ClusterStatus with(Problem... problems) {
        return Examples.withoutMoves(
                Examples.CLUSTER,
                "n1",
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                List.of(problems));
    }
}
