package io.nextval.server.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.nextval.testkit.Clusters;
import io.nextval.testkit.FaultyMachine;
import io.nextval.testkit.NodeProcess;
import io.nextval.testkit.Sql;
import io.nextval.testkit.TestCluster;
import io.nextval.testkit.Workload;
import io.nextval.testkit.history.HistoryRecorder;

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
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/**
 * Clients draw invoice numbers without a date while the year ends, on three nodes whose clocks
 * disagree. The leader's clock reaches midnight first, and the old year continues, also after the
 * leader is killed. The new year begins once the other two reach midnight.
 */
@Timeout(300)
@Tag("thorough")
@Tag("nightly")
class NewYearFaultIT {
    private static final ZoneId ZONE = ZoneId.of("Asia/Kolkata");
    private static final LocalDate FIRST_DAY = LocalDate.of(2031, 1, 1);
    private static final LocalDate LAST_DAY = FIRST_DAY.minusDays(1);
    private static final List<String> SERIES = List.of("acme", "beta", "gamma");
    private static final int CALLERS = 6;
    private static final int CALLS_PER_PHASE = 200;
    private static final Duration LIMIT = Duration.ofSeconds(60);

    @RegisterExtension final Clusters clusters = new Clusters();

    private final Map<NodeProcess, FaultyMachine> machines = new HashMap<>();
    private final Queue<Invoice> invoices = new ConcurrentLinkedQueue<>();
    private final AtomicLong orders = new AtomicLong();

    /** An answer, and when its call began. The key is empty if the call had none. */
    private record Invoice(String series, String key, String text, long invokeNanos) {
        LocalDate date() {
            return LocalDate.parse(text.split("/", -1)[1]);
        }

        long number() {
            return Long.parseLong(text.split("/", -1)[2]);
        }

        String counter() {
            return series + "|" + date().withDayOfYear(1);
        }
    }

    @Test
    void everyTextIsIssuedOnceByTheCounterOfItsYear() throws SQLException {
        assumeTrue(FaultyMachine.isPossible(), "no C compiler");
        TestCluster cluster = clusters.prepare(3);
        Path scratch = clusters.newDirectory();
        for (NodeProcess node : cluster.nodes()) {
            machines.put(node, FaultyMachine.attach(node, scratch));
            setClock(node, 3600);
        }
        cluster.restartAll();
        cluster.awaitLeadersWhereTheyBelong();
        String url = cluster.url();
        TestCluster.onceAllAreSeen(
                () -> {
                    Sql.execute(
                            url,
                            "CREATE SEQUENCE inv WITH SERIES PER YEAR TIME ZONE '"
                                    + ZONE
                                    + "' FORMAT '{series}/{YYYY}-{MM}-{DD}/{N:6}' WITH ACCOUNTS");
                    return true;
                });
        int group = cluster.groupOf("inv");
        HistoryRecorder unused = new HistoryRecorder(0, List.of());
        try (Workload workload = new Workload("clerk", clients(url), () -> 3_000_000, unused)) {
            awaitInvoices(LAST_DAY, workload);

            NodeProcess leader = cluster.leaderOf(group);
            List<NodeProcess> followers =
                    cluster.nodes().stream().filter(node -> !node.equals(leader)).toList();
            setClock(leader, -2);
            awaitInvoices(LAST_DAY, workload);
            assertThat(invoices).allMatch(each -> each.date().equals(LAST_DAY));

            leader.kill();
            NodeProcess successor = cluster.awaitOtherLeader(group, leader);
            awaitInvoices(LAST_DAY, workload);

            followers.forEach(node -> setClock(node, node.equals(successor) ? 2 : 9));
            awaitInvoices(FIRST_DAY, workload);
            workload.stop();
            assertThat(workload.exceptions()).isEmpty();
        }
        assertTexts();
        assertCounters(url);
        assertKeysKeepTheirYear(url);
    }

    private void setClock(NodeProcess node, long secondsToMidnight) {
        Instant time = FIRST_DAY.atStartOfDay(ZONE).toInstant().minusSeconds(secondsToMidnight);
        Objects.requireNonNull(machines.get(node))
                .clockOffset(Duration.between(Instant.now(), time));
    }

    private List<Workload.Client> clients(String url) throws SQLException {
        List<Workload.Client> clients = new ArrayList<>();
        for (int i = 0; i < CALLERS; i++) {
            Connection connection = DriverManager.getConnection(url);
            boolean keyed = i % 2 == 0;
            clients.add(
                    new Workload.Client() {
                        @Override
                        public void call() throws SQLException {
                            long order = orders.incrementAndGet();
                            String series = SERIES.get((int) (order % SERIES.size()));
                            String key = keyed ? "order " + order : "";
                            long begin = System.nanoTime();
                            invoices.add(
                                    new Invoice(series, key, draw(connection, series, key), begin));
                        }

                        @Override
                        public void close() {
                            try {
                                connection.close();
                            } catch (SQLException e) {
                                throw new IllegalStateException("cannot close a connection", e);
                            }
                        }
                    });
        }
        return clients;
    }

    private static String draw(Connection connection, String series, String key)
            throws SQLException {
        String sql = "SELECT nextcode('inv', series => ?" + (key.isEmpty() ? ")" : ", key => ?)");
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            statement.setString(1, series);
            if (!key.isEmpty()) {
                statement.setString(2, key);
            }
            try (ResultSet row = statement.executeQuery()) {
                assertThat(row.next()).isTrue();
                return row.getString(1);
            }
        }
    }

    /** Waits until calls that begin from now on have been given this date. */
    private void awaitInvoices(LocalDate date, Workload workload) {
        long since = System.nanoTime();
        await("invoices of " + date)
                .atMost(LIMIT)
                .failFast(() -> assertThat(workload.exceptions()).isEmpty())
                .until(
                        () ->
                                invoices.stream()
                                                .filter(
                                                        each ->
                                                                each.invokeNanos() > since
                                                                        && each.date().equals(date))
                                                .count()
                                        >= CALLS_PER_PHASE);
    }

    private void assertTexts() {
        assertThat(invoices.stream().map(Invoice::text).toList()).doesNotHaveDuplicates();
        assertThat(invoices).allMatch(each -> each.text().startsWith(each.series() + "/"));
        assertThat(invoices.stream().map(Invoice::date).distinct())
                .containsOnly(LAST_DAY, FIRST_DAY);
    }

    /** Each counter has issued 1 to n, and its accounts show the texts that the clients got. */
    private void assertCounters(String url) throws SQLException {
        Map<String, List<Long>> numbers =
                invoices.stream()
                        .collect(
                                Collectors.groupingBy(
                                        Invoice::counter,
                                        TreeMap::new,
                                        Collectors.mapping(Invoice::number, Collectors.toList())));
        assertThat(numbers).hasSize(2 * SERIES.size());
        List<String> positions = new ArrayList<>();
        numbers.forEach(
                (counter, issued) -> {
                    assertThat(issued.stream().sorted().toList())
                            .as(counter)
                            .isEqualTo(LongStream.rangeClosed(1, issued.size()).boxed().toList());
                    positions.add(counter + "|" + issued.size());
                });
        System.out.println("series|period|numbers: " + positions);
        assertThat(Sql.rows(url, "SELECT series, period_start, last_value FROM nextval.series"))
                .containsExactlyInAnyOrderElementsOf(positions);
        assertThat(
                        Sql.rows(
                                        url,
                                        "SELECT series, period_start, on_date, code, key FROM nextval.numbers")
                                .stream()
                                .sorted()
                                .toList())
                .isEqualTo(
                        invoices.stream()
                                .map(
                                        each ->
                                                each.counter()
                                                        + "|"
                                                        + each.date()
                                                        + "|"
                                                        + each.text()
                                                        + "|"
                                                        + each.key())
                                .sorted()
                                .toList());
    }

    private void assertKeysKeepTheirYear(String url) throws SQLException {
        List<Invoice> old =
                invoices.stream()
                        .filter(each -> !each.key().isEmpty() && each.date().equals(LAST_DAY))
                        .limit(20)
                        .toList();
        assertThat(old).isNotEmpty();
        try (Connection connection = DriverManager.getConnection(url)) {
            for (Invoice invoice : old) {
                assertThat(draw(connection, invoice.series(), invoice.key()))
                        .isEqualTo(invoice.text());
            }
        }
    }
}
