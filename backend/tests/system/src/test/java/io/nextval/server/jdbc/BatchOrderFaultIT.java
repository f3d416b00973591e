package io.nextval.server.jdbc;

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
import java.sql.Statement;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * The numbers of a keyed batch follow its order, whatever makes a node refuse some of its calls.
 */
@Tag("thorough")
@Timeout(120)
class BatchOrderFaultIT {
    private static final int SIZE = 257;
    private static final int CALLERS = 24;
    private static final String DRAW = "SELECT nextval('inv', key => ?, series => ?, on_date => ?)";

    @RegisterExtension final Clusters clusters = new Clusters();

    /** Three applications together need more than the node's memory for running statements. */
    @Test
    void anOverloadOnlyDelaysTheBatches() throws Exception {
        TestCluster cluster = clusters.start(1, "-Xmx192m", Clusters.BUSY_NODES);
        Sql.execute(cluster.url(), "CREATE SEQUENCE inv WITH SERIES PER YEAR WITH DATES IN ORDER");
        ExecutorService threads = Executors.newFixedThreadPool(CALLERS);
        try {
            for (Future<Void> caller :
                    threads.invokeAll(
                            IntStream.range(0, CALLERS)
                                    .mapToObj(i -> caller(cluster.url(), i))
                                    .toList())) {
                caller.get();
            }
        } finally {
            threads.shutdownNow();
        }
        assertThat(Sql.rows(cluster.url(), "SELECT count(*) FROM nextval.series"))
                .containsExactly("" + CALLERS * 10);
    }

    private static Callable<Void> caller(String url, int caller) {
        return () -> {
            // Connections with other settings share no socket.
            try (Connection connection =
                            DriverManager.getConnection(
                                    url + "?connectTimeout=" + (9_000 + caller % 3));
                    PreparedStatement batch = connection.prepareStatement(DRAW)) {
                for (int round = 0; round < 10; round++) {
                    for (int i = 0; i < SIZE; i++) {
                        batch.setString(1, "k" + i);
                        batch.setString(2, caller + "/" + round);
                        batch.setObject(3, LocalDate.ofYearDay(2026, 1 + i));
                        batch.addBatch();
                    }
                    assertInOrder(batch, SIZE);
                }
            }
            return null;
        };
    }

    /** The leader learns the sequence's time zone from the first draw that has no date. */
    @Test
    void aDrawWithADateDoesNotOvertakeOneThatGetsTodays() throws SQLException {
        try (Connection connection = DriverManager.getConnection("jdbc:nextval:mem:BatchOrder");
                Statement batch = connection.createStatement()) {
            batch.execute("CREATE SEQUENCE inv FORMAT '{YY}-{N}' TIME ZONE 'UTC'");
            for (int i = 0; i < 6; i++) {
                batch.addBatch(
                        "SELECT nextval('inv', key => 'k"
                                + i
                                + (i % 2 == 0 ? "', on_date => '2026-05-05')" : "')"));
            }
            assertInOrder(batch, 6);
        }
    }

    private static void assertInOrder(Statement batch, int size) throws SQLException {
        batch.executeBatch();
        List<Long> numbers = new ArrayList<>();
        try (ResultSet keys = batch.getGeneratedKeys()) {
            while (keys.next()) {
                numbers.add(keys.getLong(1));
            }
        }
        assertThat(numbers).isEqualTo(LongStream.rangeClosed(1, size).boxed().toList());
    }
}
