package io.nextval.server.cli.ranges;

import static io.nextval.server.cli.ranges.Shop.ORDERS;
import static io.nextval.server.cli.ranges.Shop.use;
import static io.nextval.testkit.Sql.execute;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.testkit.Alone;
import io.nextval.testkit.Sql;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** The command beside transactions, other runs and databases that do not answer. */
@Timeout(180)
@Tag("nightly")
final class RangeLoadIT {
    private final Shop shop;
    private final String eu;
    private final String us;

    RangeLoadIT(@TempDir Path directory) throws IOException, SQLException {
        shop = new Shop(directory);
        eu = shop.eu;
        us = shop.us;
    }

    @AfterEach
    void close() throws IOException, SQLException {
        shop.close();
    }

    private static final String INSERT = "INSERT INTO orders DEFAULT VALUES";

    @Test
    void threeRunsAtOnceSwitchWhileTheApplicationInserts() throws Exception {
        shop.migrate("CREATE TABLE orders (id bigserial PRIMARY KEY)");
        try (Inserts first = new Inserts(eu, INSERT);
                Inserts second = new Inserts(us, INSERT)) {
            Stream.generate(
                            () ->
                                    CompletableFuture.runAsync(
                                            () -> shop.apply(0), task -> new Thread(task).start()))
                    .limit(3)
                    .toList()
                    .forEach(CompletableFuture::join);
            first.awaitMore();
            second.awaitMore();
        }
        shop.assertSeparate(ORDERS, eu, us);
    }

    @Test
    void aLongTransactionIsNamedAndCostsNoRange() throws Exception {
        shop.switchOrders();
        use(eu, 0.6);
        long before = Sql.next(shop.cluster, ORDERS);
        try (Connection open = DriverManager.getConnection(eu + "&ApplicationName=report");
                Statement statement = open.createStatement();
                Inserts inserts = new Inserts(eu, INSERT)) {
            open.setAutoCommit(false);
            statement.execute(INSERT);
            assertThat(shop.apply(1)).containsPattern("locked by process \\d+ of app \\(report\\)");
            inserts.awaitMore();
        }
        assertThat(Sql.next(shop.cluster, ORDERS)).isEqualTo(before + 1);
        assertThat(shop.apply(0)).contains("half of its range was used");
    }

    @Test
    @Alone
    void aMoveGetsPastOverlappingTransactions() throws Exception {
        shop.switchOrders();
        use(eu, 0.6);
        try (Inserts slow = new Inserts(eu, INSERT + "; SELECT pg_sleep(0.5)");
                Inserts slower = new Inserts(eu, INSERT + "; SELECT pg_sleep(0.7)");
                Inserts quick = new Inserts(eu, INSERT)) {
            assertThat(shop.apply(0)).contains("half of its range was used");
            List.of(slow, slower, quick).forEach(Inserts::awaitMore);
            assertThat(quick.longest()).isLessThan(Duration.ofSeconds(2));
        }
    }

    @Test
    void aRoutineMoveWaitsForADumpUntilAQuarterIsLeft() throws Exception {
        shop.switchOrders();
        try (Connection dump = DriverManager.getConnection(eu + "&ApplicationName=pg_dump")) {
            use(eu, 0.6);
            assertThat(shop.apply(1)).contains("pg_dump is running");
            use(eu, 0.8);
            assertThat(shop.apply(0)).contains("half of its range was used");
            assertThat(dump.isValid(0)).isTrue();
        }
    }

    @Test
    void aFrozenDatabaseStopsNoMoveElsewhere() throws Exception {
        shop.switchOrders();
        use(eu, 0.6);
        try (ServerSocket silent = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
            String frozen =
                    "jdbc:postgresql://127.0.0.1:"
                            + silent.getLocalPort()
                            + "/shop?sslmode=disable";
            shop.list("sequences = *", frozen, eu, us);
            assertThat(shop.apply(1)).contains("cannot read", "half of its range was used");
        }
    }

    @Test
    void aMoveYieldsBeforeTheApplicationsOwnTimeout() throws Exception {
        shop.switchOrders();
        use(eu, 0.6);
        execute(eu, "ALTER ROLE app SET lock_timeout = '1s'");
        try (Connection open = DriverManager.getConnection(eu);
                Statement statement = open.createStatement();
                Inserts quick = new Inserts(eu, INSERT)) {
            open.setAutoCommit(false);
            statement.execute(INSERT);
            assertThat(shop.apply(1)).contains("--max-delay than these 501 ms");
            quick.awaitMore();
        }
    }

    @Test
    void aLongerDelayGetsPastLongerTransactions() throws Exception {
        shop.switchOrders();
        use(eu, 0.6);
        try (Inserts slow = new Inserts(eu, INSERT + "; SELECT pg_sleep(2.5)")) {
            slow.awaitMore();
            assertThat(shop.run(0, "--apply", "--max-delay=10"))
                    .contains("half of its range was used");
        }
    }

    @Test
    void aCopyWaitsForItsRestore() throws Exception {
        shop.switchOrders();
        String copy = shop.create("copy", "eu");
        shop.list("sequences = *", us, copy);
        try (Connection restore =
                DriverManager.getConnection(copy + "&ApplicationName=pg_restore")) {
            assertThat(shop.apply(1)).contains("pg_restore is running");
            assertThat(restore.isValid(0)).isTrue();
        }
    }
}
