package io.nextval.server.cli.ranges;

import static io.nextval.server.cli.ranges.Shop.ORDERS;
import static io.nextval.server.cli.ranges.Shop.bounds;
import static io.nextval.server.cli.ranges.Shop.insert;
import static io.nextval.testkit.Sql.execute;
import static io.nextval.testkit.Sql.rows;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nextval.server.cli.importing.ImportRun;
import io.nextval.testkit.Sql;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** What migrations and copies do to a range, in the right order and in the wrong one. */
@Timeout(180)
@Tag("nightly")
final class RangeRepairsIT {
    private final Shop shop;
    private final String eu;
    private final String us;

    RangeRepairsIT(@TempDir Path directory) throws IOException, SQLException {
        shop = new Shop(directory);
        eu = shop.eu;
        us = shop.us;
    }

    @AfterEach
    void close() throws IOException, SQLException {
        shop.close();
    }

    @Test
    void strippedBoundsComeBackAndThePositionStays() throws Exception {
        shop.switchOrders();
        Span range = bounds(eu);
        long last = insert(eu);
        execute(eu, "ALTER SEQUENCE orders_id_seq NO MINVALUE NO MAXVALUE START 1");

        shop.apply(0);

        assertThat(bounds(eu)).isEqualTo(range);
        assertThat(insert(eu)).isEqualTo(last + 1);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "COMMENT ON SEQUENCE orders_id_seq IS 'replaced'",
                """
    DROP SEQUENCE orders_id_seq CASCADE; CREATE SEQUENCE orders_id_seq OWNED BY orders.id;
    ALTER TABLE orders ALTER id SET DEFAULT nextval('orders_id_seq');
    SELECT setval('orders_id_seq', max(id)) FROM orders"""
            })
    void aSequenceWithoutItsRecordGetsANewRange(String migration) throws Exception {
        shop.switchOrders();
        long highest = bounds(us).last();
        insert(eu);
        execute(eu, migration);

        shop.apply(0);

        assertThat(insert(eu)).isGreaterThan(highest);
    }

    @Test
    void aRenamedSequenceKeepsItsIdsAndANewDatabaseJoinsThem() throws Exception {
        shop.switchOrders();
        Span range = bounds(us);
        shop.migrate("ALTER SEQUENCE orders_id_seq RENAME TO purchases_id_seq");
        String asia = shop.create("asia", "template1");
        execute(asia, "CREATE TABLE purchases (id bigserial)");
        shop.list("sequences = *", asia, eu, us);

        shop.apply(0);

        assertThat(bounds(us, "purchases_id_seq")).isEqualTo(range);
        assertThat(bounds(asia, "purchases_id_seq").first()).isGreaterThan(range.last());
        assertThat(rows(shop.cluster, "SELECT name FROM nextval.sequences"))
                .containsExactly(ORDERS);
    }

    @Test
    void aRangeThatTheFileNoLongerSelectsIsReported() throws Exception {
        shop.switchOrders();
        shop.migrate("ALTER SEQUENCE orders_id_seq OWNED BY NONE");
        assertThat(shop.apply(1)).contains("has a range that will end");
    }

    @Test
    void aNewTableIsReportedOnlyIfItHasHadTraffic() throws Exception {
        shop.switchOrders();
        shop.migrate(
                "CREATE TABLE early (id serial PRIMARY KEY); INSERT INTO early DEFAULT VALUES");
        shop.apply(0);
        shop.assertSeparate("early_id_seq", eu, us);

        shop.migrate(
                "CREATE TABLE late (id serial PRIMARY KEY, shard text DEFAULT current_database())");
        shop.migrate("INSERT INTO late SELECT FROM generate_series(1, 7)");
        assertThat(shop.run(1)).contains("the ids 1 to 7");
        assertThat(shop.apply(1)).contains("the ids 1 to 7");
        shop.assertSeparate("late_id_seq", eu, us);
        shop.apply(0);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aCopyAndItsOriginalBothMove(boolean hasTraffic) throws Exception {
        shop.switchOrders();
        Span shared = bounds(eu);
        long copied = insert(eu);
        String copy = shop.create("copy", "eu");
        shop.list("sequences = *", eu, us, copy);
        execute(eu, "UPDATE orders SET shard = 'changed'");
        if (hasTraffic) {
            insert(copy);
            insert(copy);
            execute(copy, "GRANT CONNECT ON DATABASE copy TO PUBLIC");
            assertThat(shop.apply(1))
                    .contains("the ids %s to %s".formatted(copied + 1, copied + 2));
        } else {
            shop.apply(0);
        }

        assertThat(List.of(bounds(eu), bounds(copy))).noneMatch(shared::overlaps);
        shop.assertSeparate(ORDERS, eu, us, copy);
    }

    @Test
    void aSequenceThatWasSetBackIsReported() throws Exception {
        shop.switchOrders();
        execute(eu, "ALTER SEQUENCE orders_id_seq NO MINVALUE NO MAXVALUE START 1 RESTART");
        insert(eu);
        insert(eu);
        assertThat(shop.apply(1)).contains("the ids 1 to 2");
        shop.assertSeparate(ORDERS, eu, us);
    }

    @Test
    void anIdFromAnotherDatabasesRangeEndsThatRange() throws Exception {
        shop.switchOrders();
        long taken = bounds(us).first() + 100;
        execute(eu, "INSERT INTO orders VALUES (" + taken + ")");
        assertThat(shop.apply(1)).contains("has ids from the range of");
        assertThat(insert(us)).isGreaterThan(taken);
    }

    @Test
    void aNewAddressCostsARangeAndIsNoDamage() throws Exception {
        shop.switchOrders();
        insert(eu);
        shop.list("sequences = *", eu.replace("localhost", "127.0.0.1"), us);
        assertThat(shop.apply(0)).contains("its database has a new address");
    }

    @Test
    void aReplacedClusterContinuesAboveAllRanges() throws Exception {
        shop.switchOrders();
        long highest = bounds(us).last();
        shop.cluster = Shop.CLUSTER + "-replaced";
        shop.migrate("CREATE TABLE items (id serial)");
        assertThat(shop.apply(1)).contains("correct the URL");
        assertThat(rows(shop.cluster, "SELECT name FROM nextval.sequences")).isEmpty();

        assertThat(
                        ImportRun.command("reconcile", shop.cluster, "--id-file=" + shop.idFile)
                                .exitCode())
                .isZero();
        shop.apply(0);
        assertThat(insert(eu)).isGreaterThan(highest);
        shop.assertSeparate(ORDERS, eu, us);
    }

    @Test
    void aSequenceOfAnotherOwnerStopsNoOtherMoveAfterARestore() throws Exception {
        shop.migrate("CREATE TABLE items (id serial)");
        shop.switchOrders();
        shop.cluster = Shop.CLUSTER + "-owners";
        ImportRun reconcile =
                ImportRun.command("reconcile", shop.cluster, "--id-file=" + shop.idFile);
        assertThat(reconcile.exitCode()).isZero();
        Span first = bounds(eu);
        shop.migrate("CREATE TABLE carts (id serial)");
        execute(shop.cluster, "CREATE USER ranges; GRANT CREATE ON SCHEMA public TO ranges");
        assertThat(shop.run(1, "--apply", "--user=ranges")).doesNotContain("has got");

        execute(shop.cluster, "ALTER SEQUENCE orders_id_seq OWNER TO ranges");
        assertThat(shop.run(1, "--apply", "--user=ranges"))
                .contains("ALTER SEQUENCE public.items_id_seq OWNER TO");
        assertThat(bounds(eu).first()).isGreaterThan(first.last());
    }

    @Test
    void aColumnSharesItsIdsWhateverItsSequenceIsCalled() throws Exception {
        execute(
                eu,
                "CREATE TABLE purchases (id bigserial); ALTER TABLE purchases RENAME TO orders");
        execute(us, "CREATE TABLE orders (id bigserial)");
        shop.apply(0);
        assertThat(bounds(eu, "purchases_id_seq").overlaps(bounds(us))).isFalse();
    }

    @Test
    void aMigrationThatFillsATableDifferentlyIsReported() throws Exception {
        shop.switchOrders();
        shop.migrate(
                """
        CREATE TABLE filled (id serial PRIMARY KEY, shard text);
        INSERT INTO filled (shard) SELECT current_database() FROM generate_series(1, 5);
        CREATE TABLE seeded (id serial PRIMARY KEY); INSERT INTO seeded DEFAULT VALUES""");
        assertThat(shop.apply(1))
                .contains(
                        "filled_id_seq in "
                                + eu.replaceFirst("[?].*", "")
                                + " has issued the ids 1 to 5")
                .doesNotContain("the ids 1 to 1");
    }

    @Test
    void aDroppedSequenceOfTheClusterIsNotCreatedAgain() throws Exception {
        shop.switchOrders();
        Shop.empty(shop.cluster);
        assertThat(shop.apply(1)).contains("was dropped or renamed");
        assertThat(rows(shop.cluster, "SELECT name FROM nextval.sequences")).isEmpty();
    }

    @Test
    void anExclusionThatMatchesNothingStopsAFirstRange() throws Exception {
        shop.switchOrders();
        shop.list("sequences = *\nexclude = invoices", eu, us);
        shop.apply(0);
        shop.migrate("CREATE TABLE bills (id serial)");
        assertThat(shop.apply(1)).contains("excludes invoices, which matches no sequence");
        assertThat(bounds(eu, "bills_id_seq").first()).isOne();
    }

    @Test
    void aRestoreNeedsEveryDatabaseButNoDroppedTable() throws Exception {
        shop.migrate("CREATE TABLE dropped (id serial)");
        shop.switchOrders();
        shop.migrate("DROP TABLE dropped; ALTER SEQUENCE orders_id_seq RENAME TO purchases_id_seq");
        shop.apply(0);
        String dump = shop.idFile.resolveSibling("dump.sql").toString();
        assertThat(ImportRun.command("dump", shop.cluster, "-o", dump).exitCode()).isZero();
        execute(eu, "INSERT INTO orders VALUES (70000000)");
        String[] restore = {
            "restore", Shop.CLUSTER + "-restored", "--dump=" + dump, "--id-file=" + shop.idFile
        };

        shop.migrate("CREATE TABLE newer (id serial)");
        shop.apply(0);
        String asia = shop.create("asia", "template1");
        execute(asia, "CREATE TABLE orders (id bigserial)");
        shop.list("sequences = *", eu, us, asia);
        shop.apply(0);

        shop.list("sequences = *", eu, asia);
        assertThat(ImportRun.command(restore).err())
                .contains(
                        "nothing was written",
                        "--margin public.orders_id_seq=N",
                        "--margin public.newer_id_seq=N");

        shop.list("sequences = *", eu, us, asia);
        ImportRun run = ImportRun.command(restore);
        assertThat(run.exitCode()).as("%s", run).isZero();
        assertThat(Sql.next(restore[1], ORDERS)).isGreaterThan(90_000_000);
        assertThat(
                        rows(
                                        restore[1],
                                        "SELECT comment FROM nextval.sequences WHERE name = 'newer_id_seq'")
                                .get(0))
                .containsPattern("has ranges: \\w+ \\w+]");
    }

    @Test
    void theMovesAfterARestoreStayBelowTwoToThe31() throws Exception {
        shop.switchOrders();
        shop.run(0, "--apply", "--reserve=orders_id_seq=700000000");
        shop.cluster = Shop.CLUSTER + "-reconciled";
        assertThat(
                        ImportRun.command("reconcile", shop.cluster, "--id-file=" + shop.idFile)
                                .exitCode())
                .isZero();
        shop.apply(0);
        assertThat(bounds(us).last()).isLessThan(Integer.MAX_VALUE);
    }

    @Test
    void equalRowsOfANewTablesTrafficAreReported() throws Exception {
        shop.switchOrders();
        shop.migrate("CREATE TABLE carts (id serial PRIMARY KEY)");
        shop.migrate("INSERT INTO carts DEFAULT VALUES");
        assertThat(shop.apply(1)).contains("the ids 1 to 1");
    }

    @Test
    void aLoadThatCommitsWhileTheMoveWaitsIsReported() throws Exception {
        shop.switchOrders();
        shop.migrate("CREATE TABLE carts (id serial PRIMARY KEY)");
        try (Connection load = DriverManager.getConnection(us);
                Statement statement = load.createStatement()) {
            load.setAutoCommit(false);
            statement.execute("INSERT INTO carts SELECT FROM generate_series(1, 5)");
            CompletableFuture<String> run =
                    CompletableFuture.supplyAsync(() -> shop.run(1, "--apply", "--max-delay=30"));
            await().atMost(Duration.ofMinutes(1))
                    .until(() -> bounds(eu, "carts_id_seq").first() > 1);
            load.commit();
            assertThat(run.join()).contains("the ids 1 to 5");
        }
    }

    @Test
    void aSequenceWithTheNameOfAnotherOneOfTheClusterIsReported() throws Exception {
        shop.migrate("CREATE TABLE orders_new (id bigserial)");
        shop.switchOrders();
        shop.migrate(
                "DROP TABLE orders; ALTER TABLE orders_new RENAME TO orders; ALTER SEQUENCE orders_new_id_seq RENAME TO orders_id_seq");
        assertThat(shop.apply(1)).contains("a program that draws from public.orders_id_seq");

        shop.list("sequence = orders_id_seq\ncolumns = orders.id", eu, us);
        shop.apply(0);
        shop.assertSeparate(ORDERS, eu, us);
    }

    @Test
    void anUnownedSequenceThatFillsAServedColumnIsRefused() throws Exception {
        execute(eu, "CREATE TABLE orders (id bigserial)");
        execute(
                us,
                "CREATE SEQUENCE by_hand; CREATE TABLE orders (id bigint DEFAULT nextval('by_hand'))");
        assertThat(shop.apply(1)).contains("select it in all databases or in none");
    }

    @Test
    void anotherClusterIsRefusedThroughOtherAddressesToo() throws Exception {
        shop.switchOrders();
        shop.cluster = Shop.CLUSTER + "-other";
        shop.list("sequences = *", eu.replace("localhost", "127.0.0.1"));
        assertThat(shop.apply(1)).contains("correct the URL");
    }

    @Test
    void aLaterIndexDoesNotHideTheTrafficOfACopyFromOneTransaction() throws Exception {
        shop.switchOrders();
        Span range = bounds(eu);
        String copy = shop.create("copy", "template1");
        execute(
                copy,
                """
        CREATE TABLE orders (id bigserial PRIMARY KEY, shard text DEFAULT current_database());
        ALTER SEQUENCE orders_id_seq MINVALUE %1$s MAXVALUE %2$s START %1$s RESTART"""
                        .formatted(range.first(), range.last()));
        insert(copy);
        execute(copy, "CREATE INDEX ON orders (shard)");
        shop.list("sequences = *", eu, us, copy);
        assertThat(shop.apply(1)).contains("the ids " + range.first());
    }
}
