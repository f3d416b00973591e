package io.nextval.server.cli.number;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nextval.integrations.Postgres;
import io.nextval.testkit.Clusters;
import io.nextval.testkit.NodeProcess;
import io.nextval.testkit.Sql;
import io.nextval.testkit.TestCluster;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;

/**
 * An event log keeps its order while the leader and then both copies of {@code nextval number} are
 * killed in a backlog. One session inserts the events, so each must get its id as its number.
 */
@Tag("nightly")
@Timeout(300)
final class EventOrderFaultIT {
    private static final int BACKLOG = 10_000;
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    @RegisterExtension static final Postgres POSTGRES = new Postgres("killed_order");
    @RegisterExtension final Clusters clusters = new Clusters();

    @Test
    void theOrderOutlastsKillsOfTheLeaderAndOfTheNumbering() throws Exception {
        TestCluster cluster = clusters.start(3, Clusters.DEFAULT_GROUPS);
        Path directory = clusters.newDirectory();
        Outbox outbox = Outbox.attach(cluster.url(), "events", POSTGRES.url(), directory);
        try (Copy first = new Copy(directory, outbox.arguments("number"));
                Copy second = new Copy(directory, outbox.arguments("number"))) {
            for (Copy copy : List.of(first, second)) {
                await().atMost(PATIENCE).until(() -> copy.get("/health/ready").startsWith("200"));
            }
            NodeProcess leader = cluster.leaderOf(cluster.groupOf("events"));
            beginBacklog(outbox);
            leader.kill();

            beginBacklog(outbox);
            first.kill();
            beginBacklog(outbox);
            second.kill();
        }
        try (Copy third = new Copy(directory, outbox.arguments("number"))) {
            await(third.address())
                    .atMost(PATIENCE)
                    .ignoreExceptions()
                    .until(
                            () -> Sql.rows(cluster.url(), outbox.settled()),
                            List.of(Integer.toString(3 * BACKLOG))::equals);
        }
        assertThat(count("number IS DISTINCT FROM id")).isZero();
    }

    /** Inserts events, and returns when the numbering has reached them. */
    private static void beginBacklog(Outbox outbox) throws SQLException {
        long before = count("true");
        POSTGRES.execute(outbox.insert(BACKLOG));
        await().atMost(PATIENCE)
                .pollInterval(Duration.ofMillis(50))
                .until(() -> count("number > " + before) > 0);
    }

    private static long count(String condition) throws SQLException {
        String query = "SELECT count(*) FROM outbox WHERE " + condition;
        return Long.parseLong(Sql.rows(POSTGRES.url(), query).get(0));
    }
}
