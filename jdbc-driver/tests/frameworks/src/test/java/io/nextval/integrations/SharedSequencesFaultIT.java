package io.nextval.integrations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.nextval.testkit.Clusters;
import io.nextval.testkit.NodeProcess;
import io.nextval.testkit.TestCluster;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;

/** The protection of sequences beside the labels of earlier drivers, and during a short outage. */
@Timeout(240)
@Tag("nightly")
final class SharedSequencesFaultIT {
    @RegisterExtension static final Postgres POSTGRES = new Postgres("shared_fault");
    @RegisterExtension final Clusters clusters = new Clusters();

    @Test
    void theLabelOfAnEarlierDriverProvesNothingAndAnOutageEndsNoCheck() throws Exception {
        TestCluster cluster = clusters.start(3);
        Sql.execute(
                cluster.url(),
                "FOR DATABASE 'eu' CREATE SEQUENCE visits START 70",
                "FOR DATABASE 'eu' DROP SEQUENCE visits",
                "FOR DATABASE 'eu' CREATE SEQUENCE visits",
                "FOR DATABASE 'eu' USE SEQUENCE visits",
                "SELECT nextval('visits')",
                "FOR DATABASE 'eu' USE SEQUENCE visits FROM 1",
                "FOR DATABASE 'eu' DROP SEQUENCE visits",
                "ALTER SEQUENCE visits RESTART WITH 5",
                "FOR DATABASE 'eu' DROP SEQUENCE visits");
        assertThat(Sql.numbers(cluster.url(), "SELECT nextval('visits')")).containsExactly(5L);

        POSTGRES.execute("CREATE SEQUENCE visits", "SELECT setval('visits', 500)");
        String url = POSTGRES.wrappedUrl(cluster.node("n1").address().client(), "visits");
        try (Connection connection = DriverManager.getConnection(url);
                Statement statement = connection.createStatement()) {
            statement.execute("COMMENT ON SEQUENCE visits IS 'connected'");
            List<NodeProcess> others = List.of(cluster.node("n2"), cluster.node("n3"));
            FutureTask<Boolean> draw =
                    new FutureTask<>(() -> statement.execute("SELECT nextval('visits')"));
            Thread drawing = new Thread(draw);
            others.forEach(NodeProcess::pause);
            try {
                drawing.start();
                await().atMost(Duration.ofSeconds(20)).until(() -> awaitsQuorum(drawing));
            } finally {
                others.forEach(NodeProcess::resume);
            }
            assertThatThrownBy(draw::get).hasMessageContaining("would repeat numbers");
        }
    }

    private static boolean awaitsQuorum(Thread thread) {
        return Stream.of(thread.getStackTrace())
                .anyMatch(frame -> frame.getMethodName().equals("awaitQuorum"));
    }
}
