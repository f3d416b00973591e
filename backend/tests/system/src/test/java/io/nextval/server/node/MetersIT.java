package io.nextval.server.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nextval.server.config.HostPort;
import io.nextval.server.config.NodeConfig;
import io.nextval.server.instruments.CallKind;
import io.nextval.server.instruments.CallOutcome;
import io.nextval.server.instruments.DurationHistogram;
import io.nextval.server.instruments.Meters;
import io.nextval.server.instruments.Sample;
import io.nextval.testkit.Sql;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/** What a node counts while the driver draws numbers from it. */
@Timeout(120)
class MetersIT {
    private static final HostPort ANY = new HostPort("127.0.0.1", 0);
    private static final int DRAWN = 20;

    @TempDir private Path directory = Path.of("");

    @Test
    void countsNumbersAndCallsAndTimesThem() throws SQLException, InterruptedException {
        NodeConfig config =
                new NodeConfig("n1", directory.resolve("n1"), ANY, null, ANY, ANY, Map.of());
        try (Node node = Node.start(config)) {
            assertThat(node.awaitReady(Duration.ofSeconds(60))).isTrue();
            Meters meters = node.meters();
            try (Connection connection =
                            DriverManager.getConnection("jdbc:nextval://" + node.clientAddress());
                    Statement statement = connection.createStatement()) {
                statement.execute("CREATE SEQUENCE s; CREATE SEQUENCE c CACHE 50");
                Sample before = meters.sample();
                for (int i = 0; i < DRAWN; i++) {
                    statement.execute("SELECT nextval('s')");
                }
                await().until(() -> latencyNanos(before, meters.sample(), 0.5) > 0);
                Sample after = meters.sample();
                assertThat(after.numbers() - before.numbers()).isEqualTo(DRAWN);
                assertThat(latencyNanos(before, after, 0.99))
                        .isGreaterThanOrEqualTo(latencyNanos(before, after, 0.5));
                statement.execute("SELECT setval('s', 1000)");
                assertThat(meters.sample().numbers()).isEqualTo(after.numbers());
                statement.execute("SELECT nextval('c')");
                assertThat(meters.sample().numbers()).isGreaterThan(after.numbers());
            }
            assertThat(meters.calls(CallKind.NEXT, CallOutcome.OK)).isGreaterThanOrEqualTo(DRAWN);
            assertThat(meters.calls(CallKind.SETVAL, CallOutcome.OK)).isEqualTo(1);
            assertThat(meters.calls(CallKind.SQL, CallOutcome.OK)).isPositive();
        }
    }

    @Test
    void countsAndTimesDrawsWithAKeyOrACounter() throws SQLException, InterruptedException {
        NodeConfig config =
                new NodeConfig("n1", directory.resolve("n1"), ANY, null, ANY, ANY, Map.of());
        try (Node node = Node.start(config)) {
            assertThat(node.awaitReady(Duration.ofSeconds(60))).isTrue();
            Meters meters = node.meters();
            String url = "jdbc:nextval://" + node.clientAddress();
            Sql.execute(
                    url,
                    "CREATE SEQUENCE s; CREATE SEQUENCE f WITH SERIES WITH ACCOUNTS FORMAT 'F-{N}'");
            List<String> draws =
                    List.of(
                            "SELECT number_for('s', 'a')",
                            "SELECT 'B-' || number_for('s', 'b')",
                            "SELECT nextcode('f', series => 'x', key => 'a')",
                            "SELECT nextcode('f', series => 'x')",
                            "SELECT nextval('f', series => 'x')");
            for (String draw : draws) {
                Sample before = meters.sample();
                Sql.execute(url, draw);
                await(draw).until(() -> latencyNanos(before, meters.sample(), 0.5) > 0);
                assertThat(meters.sample().numbers()).as(draw).isEqualTo(before.numbers() + 1);
            }
            Sql.execute(url, "SELECT peekcode('f', series => 'x')");
            Sql.execute(url, "SELECT settle('f', 1, series => 'x')");
            assertThat(meters.calls(CallKind.NEXT, CallOutcome.OK)).isEqualTo(draws.size());

            String activity =
                    "SELECT node FROM nextval.activity WHERE calls_per_second > 0 AND p99_ms > 0";
            await().atMost(Duration.ofSeconds(60))
                    .until(
                            () -> {
                                Sql.execute(url, draws.get(0));
                                return Sql.rows(url, activity).equals(List.of("n1"));
                            });
        }
    }

    /** Returns a quantile of the draws between two samples; -1 if there were none. */
    private static long latencyNanos(Sample before, Sample after, double quantile) {
        long[] calls = new long[after.calls().length];
        Arrays.setAll(calls, i -> after.calls()[i] - before.calls()[i]);
        return DurationHistogram.quantileNanos(calls, quantile);
    }
}
