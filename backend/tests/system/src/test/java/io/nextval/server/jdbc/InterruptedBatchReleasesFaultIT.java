package io.nextval.server.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import io.nextval.testkit.ClientRelay;
import io.nextval.testkit.Clusters;
import io.nextval.testkit.Distribution;
import io.nextval.testkit.PortForwarder;
import io.nextval.testkit.Sql;
import io.nextval.testkit.TestCluster;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.io.IOException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;

/** A batch of keys whose connection to a node of an earlier release is cut halfway. */
@Tag("thorough")
@Tag("nightly")
@Timeout(300)
class InterruptedBatchReleasesFaultIT {
    private static final int SIZE = 100;

    /** The types of the frames Granted and Result. */
    private static final Set<Integer> ANSWERS = Set.of(0x84, 0x85);

    @RegisterExtension final Clusters clusters = new Clusters();

    private final AtomicInteger answers = new AtomicInteger();
    private volatile int relayPort;

    @Test
    void givesEachKeyOneNumberWithAFewMoreAnswers() throws Exception {
        List<Distribution> releases = Distribution.releases();
        assumeFalse(releases.isEmpty(), "no released distribution is given");
        // The first release has no idempotency keys.
        for (Distribution release : releases.subList(1, releases.size())) {
            TestCluster cluster = clusters.prepare(1);
            cluster.install(release, cluster.node("n1"));
            cluster.restartAll();
            Sql.execute(cluster.url(), "CREATE SEQUENCE p");
            String address = cluster.node("n1").address().client();
            int port = Integer.parseInt(address.substring(address.lastIndexOf(':') + 1));
            answers.set(0);
            try (PortForwarder relay = new PortForwarder(port, this::pass)) {
                relayPort = relay.port();
                assertThat(draw())
                        .as("%s", release)
                        .containsExactlyInAnyOrderElementsOf(
                                LongStream.rangeClosed(1, SIZE).boxed().toList());
            }
            assertThat(answers).as("%s", release).hasValueBetween(SIZE + 1, SIZE + 4);
            cluster.killAll();
        }
    }

    private byte[] pass(byte[] frame) throws IOException {
        if (ANSWERS.contains(frame[0] & 0xFF) && answers.incrementAndGet() == SIZE / 2) {
            throw new IOException("cut");
        }
        return ClientRelay.advertising(relayPort, frame);
    }

    private List<Long> draw() throws SQLException {
        String url = "jdbc:nextval://127.0.0.1:" + relayPort + "/public?answerTimeout=60000";
        try (Connection connection = DriverManager.getConnection(url);
                PreparedStatement batch =
                        connection.prepareStatement("SELECT number_for('p', ?)")) {
            for (int i = 0; i < SIZE; i++) {
                batch.setString(1, "order " + i);
                batch.addBatch();
            }
            batch.executeBatch();
            List<Long> drawn = new ArrayList<>();
            try (ResultSet keys = batch.getGeneratedKeys()) {
                while (keys.next()) {
                    drawn.add(keys.getLong(1));
                }
            }
            return drawn;
        }
    }
}
