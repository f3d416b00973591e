package io.nextval.server.cli.number;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nextval.testkit.Sql;
import io.nextval.timeouts.Timeouts;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.postgresql.PGConnection;
import org.postgresql.PGNotification;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/** What {@code nextval number} sends through PostgreSQL for the rows of a pass. */
@Timeout(120)
@SuppressWarnings("NullAway.Init")
final class NotificationsIT {
    private static final int ROWS = 600;
    private static final String END = "the end";

    private static Servers servers;

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        servers = new Servers(directory);
    }

    @AfterAll
    static void stop() throws Exception {
        servers.close();
    }

    /** Each transaction that notifies, locks or writes takes a transaction id. */
    @Test
    void theNotificationsOfInvoicesAreSentTogether() throws Exception {
        Shop shop = Shop.create(servers, "together");
        shop.insert("acme", "2026-03-02", ROWS);
        String database = servers.database(shop.name());
        try (Connection application = listening(database)) {
            long before = transactionId(database);
            assertThat(shop.run("--once").code()).isZero();

            assertThat(transactionId(database) - before).isLessThan(20);
            String expected =
                    "nextval_numbered {\"table\":\"public.invoice\",\"id\":\"%1$d\",\"number\":\"INV-2026-%1$d\",\"series\":\"acme\",\"date\":\"2026-03-02\"}";
            assertThat(heardSoFar(application))
                    .isEqualTo(
                            IntStream.rangeClosed(1, ROWS).mapToObj(expected::formatted).toList());
        }
        assertThat(shop.accounts()).containsExactly("settled|" + ROWS);
    }

    @Test
    void aPayloadThatIsTooLongHoldsUpNoOther() throws Exception {
        Shop shop = Shop.create(servers, "too_long");
        shop.execute(
                "DROP FUNCTION invoice_due CASCADE; ALTER TABLE invoice ALTER id DROP IDENTITY; ALTER TABLE invoice ALTER id TYPE text");
        shop.execute(
                "INSERT INTO invoice (id, tenant, customer, issued_on) SELECT repeat(i::text, CASE i WHEN 3 THEN 8000 ELSE 1 END), 'acme', 'c', '2026-03-02' FROM generate_series(1, 8) i");
        try (Connection application = listening(servers.database(shop.name()))) {
            Shop.Outcome outcome = shop.run("--once");

            assertThat(outcome.code()).isOne();
            assertThat(outcome.text()).contains("numbers that are not announced: 1");
            assertThat(heardSoFar(application)).hasSize(7);
        }
        assertThat(shop.accounts()).containsExactly("open|1", "settled|7");
    }

    @Test
    void anEventLogSendsOneNotificationForEachPass() throws Exception {
        Outbox outbox = outbox("one_each");
        Sql.execute(outbox.database(), outbox.insert(ROWS));
        try (Connection reader = listening(outbox.database())) {
            assertThat(Shop.launch(outbox.arguments("number", "--once")).code()).isZero();

            assertThat(heardSoFar(reader))
                    .hasSizeBetween(1, 3)
                    .containsOnly("nextval_settled public.outbox");
        }
    }

    /** The node stops between the draw and the UPDATE, which waits for a lock. */
    @Test
    void aReaderIsWokenOnlyOnceTheNumbersAreSettled() throws Exception {
        Outbox outbox = outbox("woken");
        Sql.execute(outbox.database(), outbox.insert(1));
        Duration patience = Duration.ofSeconds(Timeouts.seconds(40));
        String waiting = "SELECT 1 FROM pg_locks WHERE NOT granted AND mode = 'RowExclusiveLock'";
        try (Connection reader = listening(outbox.database());
                Connection blocker = DriverManager.getConnection(outbox.database());
                Statement lock = blocker.createStatement()) {
            blocker.setAutoCommit(false);
            lock.execute("LOCK TABLE outbox IN SHARE MODE");
            try (Copy copy = new Copy(servers.directory(), outbox.arguments("number"))) {
                await().atMost(patience)
                        .until(() -> !Sql.rows(outbox.database(), waiting).isEmpty());
                servers.stopNode();
                try {
                    blocker.commit();
                    await().atMost(patience).until(() -> copy.log().contains("could not settle"));
                    assertThat(heardSoFar(reader)).isEmpty();
                } finally {
                    servers.startNode();
                }

                assertThat(next(reader)).containsOnly("nextval_settled public.outbox");
                assertThat(Sql.rows(servers.cluster(), outbox.settled())).containsExactly("1");
            }
        }
    }

    private static Outbox outbox(String name) throws Exception {
        Sql.execute(servers.database("postgres"), "CREATE DATABASE " + name);
        return Outbox.attach(servers.cluster(), name, servers.database(name), servers.directory());
    }

    private static long transactionId(String database) throws SQLException {
        return Long.parseLong(Sql.rows(database, "SELECT txid_current()").get(0));
    }

    private static Connection listening(String database) throws SQLException {
        Connection connection = DriverManager.getConnection(database);
        try (Statement listen = connection.createStatement()) {
            listen.execute("LISTEN nextval_numbered; LISTEN nextval_settled; LISTEN test");
        }
        return connection;
    }

    /** Notifications arrive in the order of their commits, so one of its own ends the list. */
    private static List<String> heardSoFar(Connection session) throws SQLException {
        try (Statement notify = session.createStatement()) {
            notify.execute("NOTIFY test, '" + END + "'");
        }
        List<String> heard = new ArrayList<>();
        while (!heard.remove("test " + END)) {
            heard.addAll(next(session));
        }
        return heard;
    }

    /** Waits for notifications, and returns the channel and the payload of each. */
    private static List<String> next(Connection session) throws SQLException {
        int millis = (int) TimeUnit.SECONDS.toMillis(Timeouts.seconds(20));
        List<String> heard = new ArrayList<>();
        for (PGNotification each : session.unwrap(PGConnection.class).getNotifications(millis)) {
            heard.add(each.getName() + ' ' + each.getParameter());
        }
        assertThat(heard).isNotEmpty();
        return heard;
    }
}
