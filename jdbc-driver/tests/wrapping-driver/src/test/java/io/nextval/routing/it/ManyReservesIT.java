package io.nextval.routing.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nextval.client.reserve.IdReserves;
import io.nextval.testkit.ClientRelay;
import io.nextval.testkit.Sql;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.io.IOException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Level;
import java.util.logging.Logger;

/** A program with a reserve for each of 1,100 sequences, which is more than it keeps texts of. */
@Timeout(180)
@Tag("nightly")
final class ManyReservesIT {
    private static final String NODE = "jdbc:nextval:mem:ManyReservesIT";
    private static final int SEQUENCES = 1_100;
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    @Test
    void anOutageCostsFewThreadsAndWarnings() throws SQLException, IOException {
        List<String> warnings = new CopyOnWriteArrayList<>();
        Logger logger = Logger.getLogger("io.nextval.reserve");
        logger.setFilter(
                line -> line.getLevel().equals(Level.WARNING) && warnings.add(line.getMessage()));
        try (Connection operator = DriverManager.getConnection(NODE);
                ClientRelay relay = new ClientRelay(port());
                Connection application =
                        DriverManager.getConnection(
                                "jdbc:nextval://127.0.0.1:"
                                        + relay.port()
                                        + "/public?reserveSequences=s*&retryTimeout=10000")) {
            for (int i = 0; i < SEQUENCES; i++) {
                Numbers.run(operator, "CREATE SEQUENCE s" + i);
            }
            drawFromEach(application, 1);
            awaitDrawn(operator, 2);
            await("the last refills")
                    .atMost(PATIENCE)
                    .until(() -> IdReserves.shortestSeconds() > 0);

            relay.mode(ClientRelay.Mode.CUT);
            drawFromEach(application, 2);
            await().during(Duration.ofSeconds(12))
                    .atMost(Duration.ofSeconds(15))
                    .untilAsserted(() -> assertThat(reserveThreads()).isBetween(1L, 10L));
            assertThat(warnings).hasSizeBetween(1, 5);

            relay.mode(ClientRelay.Mode.PASS);
            awaitDrawn(operator, 4);
        } finally {
            logger.setFilter(null);
        }
    }

    private static int port() throws SQLException {
        String address = Sql.rows(NODE, "SELECT client_address FROM nextval.nodes").get(0);
        return Integer.parseInt(address.replaceFirst(".*:", ""));
    }

    private static void drawFromEach(Connection connection, long expected) throws SQLException {
        for (int i = 0; i < SEQUENCES; i++) {
            assertThat(Numbers.of(connection, "SELECT nextval('s" + i + "')"))
                    .containsExactly(expected);
        }
    }

    private static void awaitDrawn(Connection operator, long value) {
        String sql = "SELECT count(*) FROM nextval.sequences WHERE last_value >= " + value;
        await().atMost(PATIENCE).until(() -> Numbers.of(operator, sql).get(0) == SEQUENCES);
    }

    private static long reserveThreads() {
        return Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> thread.getName().startsWith("nextval-reserve"))
                .count();
    }
}
