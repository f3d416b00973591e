package io.nextval.server.fault;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.testkit.Clusters;
import io.nextval.testkit.Sql;
import io.nextval.testkit.TestCluster;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/** Callers draw, settle and make void while the node that leads the sequence is killed. */
@Timeout(240)
@Tag("thorough")
class AccountsFaultIT {
    private static final int KILLS = 3;
    private static final int ROUNDS_BETWEEN_KILLS = 60;
    private static final int WRITERS = 3;

    @RegisterExtension final Clusters clusters = new Clusters();

    /** What was said of a number before the cluster was told. */
    private final Set<Long> ended = ConcurrentHashMap.newKeySet();

    /** How far a reader has read. */
    private final AtomicLong read = new AtomicLong();

    @Test
    void aReaderThatFollowsSettledNeverSeesASmallerNumberAppearBehindHim() throws Exception {
        TestCluster cluster = clusters.start(3);
        String url = cluster.url();
        Sql.execute(url, "CREATE SEQUENCE invoices WITH ACCOUNTS");
        int group = cluster.groupOf("invoices");
        Rounds rounds = new Rounds(cluster);
        for (int writer = 0; writer < WRITERS; writer++) {
            String name = "writer " + writer;
            rounds.repeat(name, round -> write(url, name + ' ' + round, round));
        }
        rounds.repeat("reader", round -> read(url));
        for (int kill = 0; kill < KILLS; kill++) {
            rounds.killLeaderAfter(ROUNDS_BETWEEN_KILLS, group);
        }
        assertThat(rounds.end()).isGreaterThan(KILLS * ROUNDS_BETWEEN_KILLS);

        read(url);
        assertThat(read).hasValue(ended.size());
        assertThat(Sql.next(url, "invoices")).isEqualTo(ended.size() + 1L);
    }

    /** Each number is drawn once, and ends once, however often the driver had to ask. */
    private void write(String url, String key, int round) throws SQLException {
        try (Connection connection = DriverManager.getConnection(url)) {
            long before = read.get();
            long number =
                    round % 2 == 0
                            ? one(connection, "SELECT nextval('invoices')")
                            : one(connection, "SELECT number_for('invoices', ?)", key);
            assertThat(number).as("drawn after %s was read", before).isGreaterThan(before);
            assertThat(ended.add(number)).as("%s is new", number).isTrue();
            long count =
                    round % 5 == 0
                            ? one(connection, "SELECT void('invoices', ?, 'no need')", number)
                            : one(connection, "SELECT settle('invoices', ?)", number);
            assertThat(count).as("%s had not ended", number).isEqualTo(1);
        }
    }

    private void read(String url) throws SQLException {
        try (Connection connection = DriverManager.getConnection(url)) {
            long settled = one(connection, "SELECT settled('invoices')");
            long before = read.get();
            assertThat(settled).isGreaterThanOrEqualTo(before);
            for (long number = before + 1; number <= settled; number++) {
                assertThat(ended).as("up to %s all have ended", settled).contains(number);
            }
            read.set(settled);
        }
    }

    private static long one(Connection connection, String sql, Object... parameters)
            throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            for (int i = 0; i < parameters.length; i++) {
                statement.setObject(i + 1, parameters[i]);
            }
            try (ResultSet row = statement.executeQuery()) {
                assertThat(row.next()).isTrue();
                return row.getLong(1);
            }
        }
    }
}
