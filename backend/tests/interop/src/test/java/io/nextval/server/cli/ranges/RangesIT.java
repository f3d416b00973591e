package io.nextval.server.cli.ranges;

import static io.nextval.server.cli.ranges.Shop.ORDERS;
import static io.nextval.server.cli.ranges.Shop.bounds;
import static io.nextval.server.cli.ranges.Shop.insert;
import static io.nextval.server.cli.ranges.Shop.use;
import static io.nextval.testkit.Sql.execute;
import static io.nextval.testkit.Sql.rows;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.testkit.Sql;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.SQLException;
import java.util.List;

/** The inspection, the first switch, the sizes of ranges, and what is refused. */
@Timeout(180)
final class RangesIT {
    private final Shop shop;
    private final String eu;
    private final String us;

    RangesIT(@TempDir Path directory) throws IOException, SQLException {
        shop = new Shop(directory);
        eu = shop.eu;
        us = shop.us;
    }

    @AfterEach
    void close() throws IOException, SQLException {
        shop.close();
    }

    @Test
    void theInspectionOnlyReadsAndShowsTheJump() throws Exception {
        shop.migrate("CREATE TABLE orders (id bigserial); CREATE SEQUENCE unowned");
        shop.list("sequences = *\nexclude = unowned", eu, us);
        insert(eu);

        assertThat(shop.run(0))
                .contains(
                        "jump by 10000002 to 10000003, with 10000000 ids",
                        "Not in the id file: public.unowned.");

        assertThat(rows(eu, "SELECT obj_description('orders_id_seq'::regclass)"))
                .containsExactly("");
        assertThat(rows(shop.cluster, "SELECT name FROM nextval.sequences")).isEmpty();
        shop.apply(0);
        assertThat(insert(eu)).isEqualTo(10_000_003);
    }

    @Test
    void aNewSequenceThatNoColumnOwnsIsAProblemUnlessAnExtensionHasIt() throws Exception {
        shop.switchOrders();
        shop.migrate("CREATE TABLE items (id serial); CREATE SEQUENCE review_seq");
        assertThat(shop.apply(1)).contains("below sequence = public.review_seq");
        shop.assertSeparate("items_id_seq", eu, us);

        for (String database : List.of("eu", "us")) {
            execute(
                    shop.superuser(database),
                    "CREATE TABLE jobs (id serial); ALTER EXTENSION plpgsql ADD TABLE jobs; ALTER EXTENSION plpgsql ADD SEQUENCE review_seq");
        }
        shop.apply(0);
    }

    @Test
    void theInspectionNamesThePrivilegesThatTheClustersUserLacks() throws Exception {
        shop.migrate("CREATE SCHEMA audit; CREATE TABLE audit.entries (id bigserial)");
        execute(shop.cluster, "CREATE USER ranges");
        assertThat(shop.run(1, "--user=ranges")).contains("run CREATE SCHEMA \"audit\"; GRANT");
        execute(shop.cluster, "CREATE SCHEMA audit");
        assertThat(shop.run(1, "--user=ranges")).contains("run GRANT CREATE ON SCHEMA \"audit\"");
        execute(shop.cluster, "GRANT CREATE ON SCHEMA audit TO ranges");
        shop.run(0, "--user=ranges", "--apply");
        execute(shop.cluster, "DROP SCHEMA audit CASCADE; DROP USER ranges");
    }

    @Test
    void theSwitchGoesAboveAllIdsAndChangesNothingTheSecondTime() throws Exception {
        shop.migrate("CREATE TABLE orders (id bigint GENERATED ALWAYS AS IDENTITY)");
        execute(us, "INSERT INTO orders OVERRIDING SYSTEM VALUE VALUES (70000000)");

        shop.apply(0);

        Span first = bounds(eu);
        assertThat(first.size()).isEqualTo(10_000_000 - 2);
        assertThat(List.of(insert(eu), insert(us))).allMatch(id -> id > 70_000_000);
        shop.assertSeparate(ORDERS, eu, us);
        assertThat(shop.apply(0)).doesNotContain("has got");
        assertThat(bounds(eu)).isEqualTo(first);
    }

    @Test
    void namesAndCommentsStayText() throws Exception {
        String comment = "it's 100% \\ $$ ? {x} [mine]";
        shop.migrate(
                """
        CREATE TABLE "O'r ""%s?" ("I d" serial);
        COMMENT ON SEQUENCE "O'r ""%s?_I d_seq" IS $c$"""
                        + comment
                        + "$c$");

        shop.apply(0);

        assertThat(rows(eu, "SELECT obj_description(seqrelid) FROM pg_sequence").get(0))
                .startsWith(comment + " [nextval range: ");
        assertThat(shop.run(0)).contains("--apply would change nothing.");
    }

    @Test
    void aRangeMovesAtItsHalfAndDoublesUnlessItHasLastedAWeek() throws Exception {
        shop.switchOrders();
        Span first = bounds(eu);
        use(eu, 0.49);
        shop.apply(0);
        assertThat(bounds(eu)).isEqualTo(first);

        use(eu, 0.51);
        use(us, 0.51);
        execute(
                us,
                """
        DO $$ BEGIN EXECUTE format('COMMENT ON SEQUENCE orders_id_seq IS %L',
          regexp_replace(obj_description('orders_id_seq'::regclass), 'since .*',
            'since ' || (current_date - 10) || 'T00:00:00Z]')); END $$""");
        assertThat(shop.apply(0)).contains("half of its range was used");

        assertThat(bounds(eu).size()).isEqualTo(20_000_000 - 2);
        assertThat(bounds(us).size()).isEqualTo(10_000_000 - 2);
        shop.assertSeparate(ORDERS, eu, us);
    }

    @Test
    void aBulkLoadGetsItsIds() throws Exception {
        shop.switchOrders();
        shop.run(0, "--apply", "--reserve", ORDERS + "=50000000");
        assertThat(List.of(bounds(eu), bounds(us))).allMatch(each -> each.size() >= 50_000_000);
        assertThat(shop.run(2, "--apply", "--reserve=order_id_seq=5")).contains("has no sequence");
    }

    @Test
    void aForeignKeyOfIntegersMakesRangesSmall() throws Exception {
        shop.migrate("CREATE TABLE orders (id bigserial PRIMARY KEY)");
        execute(us, "CREATE TABLE items (order_id integer REFERENCES orders)");
        shop.apply(0);
        assertThat(bounds(eu).size()).isEqualTo(1_000_000 - 2);
    }

    @Test
    void theSwitchStaysBelowTwoToThe31() throws Exception {
        shop.migrate("CREATE TABLE orders (id bigserial); CREATE TABLE full_up (id bigserial)");
        execute(
                eu,
                "INSERT INTO orders VALUES (2140000000); INSERT INTO full_up VALUES (2147000000)");

        assertThat(shop.apply(1)).contains("--reserve public.full_up_id_seq=10000000");

        assertThat(bounds(us).last()).isBetween(2_140_000_000L, (long) Integer.MAX_VALUE);
        shop.run(0, "--apply", "--reserve=full_up_id_seq=10000000");
    }

    @Test
    void anUnownedSequenceNeedsItsColumnsAndKeepsAnIncrementAtEachEnd() throws Exception {
        shop.migrate("CREATE TABLE orders (id bigint); CREATE SEQUENCE ids INCREMENT 50");
        assertThat(shop.apply(1)).contains("selects no sequence");

        shop.list("sequence = ids\ncolumns = orders.id", eu, us);
        shop.apply(0);

        assertThat(bounds(us, "ids").first() - bounds(eu, "ids").last()).isGreaterThan(100);
        shop.assertSeparate("ids", eu, us);
    }

    @ParameterizedTest
    @Tag("nightly")
    @CsvSource(
            delimiter = '|',
            value = {
                "ALTER SEQUENCE orders_id_seq CYCLE | it has CYCLE",
                "ALTER SEQUENCE orders_id_seq INCREMENT -1 | it descends",
                "ALTER SEQUENCE orders_id_seq MAXVALUE 999999 | a MAXVALUE of its own",
                "CREATE TABLE refers (id smallint REFERENCES orders) | ends at 32767"
            })
    void whatARangeCannotServeIsRefusedAndTheRestIsServed(String migration, String words)
            throws Exception {
        shop.migrate(
                "CREATE TABLE orders (id bigserial PRIMARY KEY); CREATE TABLE items (id serial)");
        execute(us, migration);

        assertThat(shop.apply(1)).contains(words);

        assertThat(insert(eu)).isOne();
        shop.assertSeparate("items_id_seq", eu, us);
    }

    @Test
    @Tag("nightly")
    void multipliedValuesAreRefused() throws Exception {
        shop.migrate(
                "CREATE SEQUENCE ids START 100; CREATE TABLE orders AS SELECT 50 * nextval('ids') AS id");
        shop.list("sequence = ids\ncolumns = orders.id", eu, us);
        assertThat(shop.apply(1)).contains("ids up to 5000", "hilo");

        shop.migrate("SELECT setval('ids', 5000)");
        shop.apply(0);
    }

    @Test
    void anOrderedSequenceOfTheClusterGivesRanges() throws Exception {
        shop.migrate("CREATE TABLE orders (id bigserial)");
        execute(shop.cluster, "CREATE SEQUENCE orders_id_seq CACHE 1000 ORDER");
        long before = Sql.next(shop.cluster, Shop.ORDERS);

        shop.apply(0);

        shop.assertSeparate(Shop.ORDERS, eu, us);
        assertThat(List.of(insert(eu), insert(us))).allMatch(id -> id > before);
        assertThat(Sql.next(shop.cluster, Shop.ORDERS))
                .isGreaterThan(Math.max(Shop.bounds(eu).last(), Shop.bounds(us).last()));
        assertThat(Sql.rows(shop.cluster, "SELECT strictness FROM nextval.sequences"))
                .containsExactly("ordered");
    }

    @Test
    @Tag("nightly")
    void aSequenceOfTheClusterWithCacheIsRefused() throws Exception {
        shop.migrate("CREATE TABLE orders (id bigserial)");
        execute(shop.cluster, "CREATE SEQUENCE orders_id_seq CACHE 10");
        assertThat(shop.apply(1)).contains("the cluster's sequence must ascend");
    }

    @Test
    @Tag("nightly")
    void aSequenceThatOneSectionLacksIsRefused() throws Exception {
        shop.migrate("CREATE TABLE orders (id bigserial); CREATE TABLE items (id serial)");
        Files.writeString(shop.idFile, "exclude = orders\n", StandardOpenOption.APPEND);
        assertThat(shop.apply(1)).contains("select it in all databases or in none");
        assertThat(insert(eu)).isOne();
    }

    @Test
    void aDatabaseThatIsListedTwiceIsRefused() throws Exception {
        shop.migrate("CREATE TABLE orders (id bigserial)");
        shop.list("sequences = *", eu, us, eu.replace("localhost", "127.0.0.1"));
        assertThat(shop.apply(2)).contains("list each database once");
        assertThat(insert(us)).isOne();
    }

    @Test
    void anUnreachableDatabaseStopsTheSwitchAndNoLaterMove() throws Exception {
        shop.migrate("CREATE TABLE orders (id bigserial)");
        String gone = shop.postgres.url("app", "gone");
        shop.list("sequences = *", eu, us, gone);
        assertThat(shop.apply(1)).contains("could not be read");
        assertThat(rows(shop.cluster, "SELECT name FROM nextval.sequences")).isEmpty();

        shop.list("sequences = *", eu, us);
        shop.apply(0);
        use(eu, 0.6);
        execute(shop.superuser("postgres"), "ALTER DATABASE us RENAME TO away");
        assertThat(shop.apply(1)).contains("half of its range was used");
        shop.assertSeparate(ORDERS, eu, shop.postgres.url("app", "away"));
    }

    @Test
    void aClusterThatIsBehindGivesNothingUntilAllDatabasesAreRead() throws Exception {
        shop.switchOrders();
        Span first = bounds(eu);
        use(eu, 0.6);
        execute(shop.cluster, "ALTER SEQUENCE orders_id_seq RESTART");
        execute(shop.superuser("postgres"), "ALTER DATABASE us RENAME TO away");
        shop.apply(1);
        shop.apply(1);
        assertThat(bounds(eu)).isEqualTo(first);

        execute(shop.superuser("postgres"), "ALTER DATABASE away RENAME TO us");
        assertThat(shop.apply(1)).contains("was set back");
        assertThat(bounds(eu).first()).isGreaterThan(bounds(us).last());
    }

    @Test
    void repairsAClusterThatIsBehindWithAnIncrement() throws Exception {
        shop.migrate(
                "CREATE TABLE orders (id bigserial); ALTER SEQUENCE orders_id_seq INCREMENT 50");
        shop.apply(0);
        execute(shop.cluster, "ALTER SEQUENCE orders_id_seq RESTART WITH 1");

        assertThat(shop.apply(1)).contains("was set back").doesNotContain("still needs");
        shop.apply(0);
    }

    @Test
    void anotherApplicationDoesNotJoinASequenceByItsName() throws Exception {
        shop.migrate("CREATE TABLE orders (id bigserial)");
        shop.list("sequences = *", eu);
        shop.apply(0);
        shop.list("sequences = *", us);

        assertThat(shop.apply(1)).contains("only databases that the id file lacks");
        assertThat(insert(us)).isEqualTo(1);

        execute(shop.cluster, "COMMENT ON SEQUENCE orders_id_seq IS '[no ranges]'");
        shop.apply(0);
    }

    @Test
    void anImportedSequenceGetsNoSecondOneInItsDatabasesSchema() throws Exception {
        shop.migrate("CREATE SCHEMA sales; CREATE TABLE sales.orders (id bigserial)");
        execute(shop.cluster, "CREATE SEQUENCE orders_id_seq");

        assertThat(shop.apply(1)).contains("sequence = public.orders_id_seq");
        assertThat(rows(shop.cluster, "SELECT schema FROM nextval.sequences"))
                .containsExactly("public");

        execute(shop.cluster, "CREATE SCHEMA sales; CREATE SEQUENCE sales.orders_id_seq");
        shop.apply(0);
        execute(shop.cluster, "DROP SCHEMA sales CASCADE");
    }

    @Test
    @Tag("nightly")
    void hiddenRowsAreRefusedWithTheRemedy() throws Exception {
        shop.migrate(
                "CREATE TABLE orders (id bigserial); ALTER TABLE orders ENABLE ROW LEVEL SECURITY, FORCE ROW LEVEL SECURITY");
        assertThat(shop.apply(1)).contains("BYPASSRLS").doesNotContain("NO FORCE");
        shop.migrate("CREATE POLICY everything ON orders USING (true)");
        shop.apply(0);
    }
}
