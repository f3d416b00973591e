package io.nextval.server.cli.backup;

import static org.assertj.core.api.Assertions.assertThat;

import static java.util.Objects.requireNonNull;

import io.nextval.testkit.Clusters;
import io.nextval.testkit.Distribution;
import io.nextval.testkit.NodeProcess;
import io.nextval.testkit.Sql;
import io.nextval.testkit.TestCluster;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * Draws scrambled texts across a failover and a restore, in turns with plain ones. With {@code
 * -Dnextval.texts=1000000}, it draws the whole domain of {X:6} from nodes with the shipped options.
 */
@Timeout(900)
@Tag("thorough")
@Tag("nightly")
final class ScrambledFaultIT {
    private static final int DOMAIN = 1_000_000;
    private static final int TEXTS = Integer.getInteger("nextval.texts", 8_000);
    private static final int TURNS = 20;

    @RegisterExtension final Clusters clusters = new Clusters();

    private final Map<String, BitSet> texts =
            Map.of("scrambled", new BitSet(), "plain", new BitSet());
    private final List<Double> ratios = new ArrayList<>();

    @Test
    void noTextComesTwice() throws Exception {
        TestCluster cluster =
                TEXTS == DOMAIN
                        ? clusters.start(
                                3, Clusters.DEFAULT_GROUPS, Distribution.find().shippedOptions())
                        : clusters.start(3, Clusters.DEFAULT_GROUPS);
        Sql.execute(cluster.url(), "CREATE SEQUENCE scrambled MINVALUE 0 FORMAT '{X:6}'");
        Sql.execute(cluster.url(), "CREATE SEQUENCE plain MINVALUE 0 FORMAT '{N:6}'");
        for (int turn = 0; turn < TURNS - 2; turn++) {
            NodeProcess victim = turn == TURNS / 2 ? cluster.leaderOf(1) : null;
            drawBoth(cluster.url(), turn, victim);
        }
        Path dump = clusters.newDirectory().resolve("dump.sql");
        Run.of("dump", cluster.url(), "-o", dump.toString()).done();
        cluster.close();
        try (LocalNode target = LocalNode.start(clusters.newDirectory())) {
            Run.of("restore", target.url(), "--dump", dump.toString(), "--margin=0").done();
            draw(target.url(), "scrambled", 2 * TEXTS / TURNS, null);
            if (TEXTS == DOMAIN) {
                assertThat(Sql.failure(target.url(), "SELECT nextcode('scrambled')").getSQLState())
                        .isEqualTo("2200H");
            }
        }
        assertThat(requireNonNull(texts.get("scrambled")).cardinality()).isEqualTo(TEXTS);
        Collections.sort(ratios);
        System.out.printf(
                "rate of {X:6} against {N:6}: median %.2f, quartiles %.2f to %.2f%n",
                ratios.get(ratios.size() / 2),
                ratios.get(ratios.size() / 4),
                ratios.get(3 * ratios.size() / 4));
    }

    private void drawBoth(String url, int turn, @Nullable NodeProcess victim) throws SQLException {
        long before = turn % 2 == 0 ? draw(url, "plain", TEXTS / TURNS, null) : 0;
        long scrambled = draw(url, "scrambled", TEXTS / TURNS, victim);
        long plain = turn % 2 == 0 ? before : draw(url, "plain", TEXTS / TURNS, null);
        ratios.add((double) plain / scrambled);
    }

    /** Draws in batches with keys, kills a node during the first, and returns the nanoseconds. */
    private long draw(String url, String sequence, int count, @Nullable NodeProcess victim)
            throws SQLException {
        BitSet seen = requireNonNull(texts.get(sequence));
        long begin = System.nanoTime();
        CompletableFuture<?> killed =
                victim == null
                        ? CompletableFuture.completedFuture(0)
                        : CompletableFuture.supplyAsync(victim::kill);
        try (Connection connection = DriverManager.getConnection(url);
                PreparedStatement draw =
                        connection.prepareStatement(
                                "SELECT nextcode('" + sequence + "', key => ?)",
                                Statement.RETURN_GENERATED_KEYS)) {
            int first = seen.cardinality();
            for (int i = 1; i <= count; i++) {
                draw.setString(1, "key " + (first + i));
                draw.addBatch();
                if (i % 1_000 == 0 || i == count) {
                    draw.executeBatch();
                    try (ResultSet rows = draw.getGeneratedKeys()) {
                        while (rows.next()) {
                            seen.set(Integer.parseInt(rows.getString(1)));
                        }
                    }
                }
            }
            assertThat(seen.cardinality()).as("different texts").isEqualTo(first + count);
        }
        killed.join();
        return System.nanoTime() - begin;
    }
}
