package io.nextval.examples.columndefault;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.examples.harness.Run;
import io.nextval.testkit.Sql;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;

/** The set-up of a column, and what an application sees of its new default. */
@Tag("thorough")
@Tag("nightly")
@Timeout(300)
final class ReserveColumnsFaultIT {
    @RegisterExtension final Deployments deployments = new Deployments();

    @ParameterizedTest
    @EnumSource(names = {"OLDEST", "NEWEST"})
    void anApplicationRoleInsertsAsBeforeWithoutTheCluster(Version version, @TempDir Path directory)
            throws Exception {
        Deployment deployment = deployments.start(version, directory, 1);
        Server server = deployment.startServer("");
        Database shop = deployment.shop(server, "shop");
        deployment.onCluster(
                "CREATE SCHEMA \"E.u\"", "CREATE SEQUENCE \"E.u\".\"It's \"\"a\\.B\" START 5000");
        shop.execute(
                """
                CREATE ROLE app LOGIN;
                CREATE TABLE serials (id serial PRIMARY KEY, item text);
                CREATE TABLE "It's.B" ("I""d" bigint GENERATED ALWAYS AS IDENTITY (MAXVALUE 99), item text);
                ALTER SEQUENCE serials_id_seq MAXVALUE 99;
                GRANT SELECT, INSERT ON orders, serials, "It's.B" TO app;
                GRANT SELECT ON serials_id_seq TO app;
                CALL id_reserve.take_over('serials', 'id', 'order_ids');
                CALL id_reserve.take_over('"It''s.B"', 'I"d', 'It''s "a\\.B', 'E.u')""");
        shop.refill();
        deployment.cluster().killAll();

        Database app = shop.as("app");
        List<Long> ids = new ArrayList<>();
        try (Session session = app.connect()) {
            session.execute("BEGIN");
            ids.addAll(session.insert(3));
            assertThat(session.number("SELECT lastval()")).isEqualTo(ids.get(2));
            assertThat(session.number("INSERT INTO \"It's.B\" DEFAULT VALUES RETURNING \"I\"\"d\""))
                    .isEqualTo(5001);
            ids.add(session.number("INSERT INTO serials DEFAULT VALUES RETURNING id"));
            ids.addAll(app.insert(1));
            assertThat(session.number("SELECT lastval()")).isEqualTo(ids.get(3));
            session.execute("SAVEPOINT s");
            ids.addAll(session.insert(1));
            session.execute("ROLLBACK TO s");
            ids.addAll(session.insert(1));
            session.execute("ROLLBACK");
            ids.addAll(session.insert(1));
        }
        server.run("seq 2 | psql -X -U app -c 'COPY serials (item) FROM STDIN' shop");

        assertThat(ids).containsExactly(2L, 3L, 4L, 5L, 6L, 7L, 8L, 9L);
        assertThat(app.text("SELECT id FROM serials ORDER BY id")).isEqualTo("10\n11");
        assertThat(app.text("SELECT columns FROM id_reserve.status ORDER BY sequence_name DESC"))
                .startsWith("{orders.id,serials.id}");
        assertThat(server.run("pg_dump -U app shop")).doesNotContain("password");
        app.refuses("CALL id_reserve.refill()", "42501", "permission denied");
        app.refuses("DELETE FROM id_reserve.blocks", "42501", "permission denied");
        String rewind = "SELECT setval(tickets, 1) FROM id_reserve.sequences";
        app.refuses(rewind, "42501", "permission denied");
        shop.refuses(rewind, "22003", "out of bounds");
        app.refuses("SELECT id_reserve.draw_directly('serials')", "42704", "does not count");
    }

    @ParameterizedTest
    @EnumSource(names = {"OLDEST", "NEWEST"})
    void defaultPrivilegesDoNotReachTheReserve(Version version, @TempDir Path directory)
            throws Exception {
        Deployment deployment = deployments.start(version, directory, 1);
        Server server = deployment.startServer("");
        server.database("template1").execute("CREATE ROLE app LOGIN; CREATE ROLE \"A b\"");
        for (String kind : List.of("SCHEMAS", "TABLES", "SEQUENCES", "FUNCTIONS")) {
            server.database("template1")
                    .execute(
                            "ALTER DEFAULT PRIVILEGES GRANT ALL ON %s TO app, \"A b\", PUBLIC"
                                    .formatted(kind));
        }
        Database shop = deployment.shop(server, "shop");
        Database app = shop.as("app");

        for (int run = 0; run < 2; run++) {
            for (String statement :
                    List.of(
                            "SELECT id_reserve.ask('SELECT 1', 'one int')",
                            "SELECT dblink_connect_u('id_reserve_1')",
                            "DELETE FROM id_reserve.blocks",
                            "SELECT setval('id_reserve.generation', 1)",
                            "SELECT setval(tickets, 1) FROM id_reserve.sequences",
                            "CREATE TABLE id_reserve.t ()")) {
                app.refuses(statement, "42501", "permission denied");
            }
            assertThat(app.insert(app.idsLeft() + 1)).doesNotHaveDuplicates();
            shop.execute("GRANT ALL ON ALL SEQUENCES IN SCHEMA id_reserve TO app");
            deployment.install(shop);
        }
    }

    @Test
    void theSetUpRefusesWhatItCannotServe(@TempDir Path directory) throws Exception {
        Deployment deployment = deployments.start(Version.OLDEST, directory, 1);
        Database shop = deployment.shop(deployment.startServer(""), "shop");
        shop.execute(
                """
                CREATE SEQUENCE base;
                CREATE TABLE t (
                  plain bigint, own bigserial, ident int GENERATED BY DEFAULT AS IDENTITY,
                  high bigint, word text, narrow smallint, computed bigint DEFAULT 7 + nextval('base'));
                INSERT INTO t (high) VALUES (1000000)""");
        String takeOver = "CALL id_reserve.take_over('t', '%s', '%s')";
        Map<String, String> reasons =
                Map.of(
                        "MAXVALUE 999 CYCLE", "CYCLE",
                        "INCREMENT -1", "descends",
                        "CACHE 100", "CACHE",
                        "WITH ACCOUNTS", "accounts",
                        "WITH SERIES", "series",
                        "PER YEAR", "period",
                        "FORMAT 'A{N:6}'", "FORMAT");
        for (Map.Entry<String, String> each : reasons.entrySet()) {
            deployment.onCluster("CREATE SEQUENCE s " + each.getKey());
            shop.refuses(takeOver.formatted("plain", "s"), "0A000", each.getValue());
            deployment.onCluster("DROP SEQUENCE s");
        }
        deployment.onCluster(
                "CREATE SEQUENCE keyed",
                "SELECT number_for('keyed', 'order 1')",
                "CREATE SEQUENCE hilo",
                "ALTER SEQUENCE hilo ADD OPTIMIZER 'hilo 50'",
                "CREATE SEQUENCE s START 40000");
        shop.refuses(takeOver.formatted("plain", "keyed"), "0A000", "idempotency keys");
        shop.refuses(takeOver.formatted("plain", "hilo"), "23P01", "hilo 50");
        shop.refuses(takeOver.formatted("plain", "nowhere"), "42P01", "has no sequence");
        shop.refuses(takeOver.formatted("own", "s"), "55000", "t_own_seq is not capped");
        shop.refuses(takeOver.formatted("ident", "s"), "55000", "t_ident_seq is not capped");
        deployment.onCluster("CREATE SEQUENCE base");
        shop.refuses(takeOver.formatted("plain", "base"), "55000", "base is not capped");
        shop.refuses(takeOver.formatted("high", "s"), "55000", "has the id 1000000");
        shop.refuses(takeOver.formatted("word", "s"), "42804", "ids are numbers");
        shop.refuses(takeOver.formatted("narrow", "s"), "22003", "smallint");
        shop.refuses(takeOver.formatted("computed", "s"), "0A000", "not a plain draw");
        shop.refuses(takeOver.formatted("Plain", "s"), "42703", "does not exist");
        try (Session reader = shop.connect()) {
            reader.execute("BEGIN; SELECT FROM t");
            shop.refuses(takeOver.formatted("plain", "s"), "55P03", "lock timeout");
        }
        assertThat(shop.text("SELECT sequence_name FROM id_reserve.sequences"))
                .isEqualTo("order_ids");

        String wrongPort =
                "psql -X -v hosts=127.0.0.1 -v ports=%d -v user=nextval -v password=none -f id_reserve.sql shop"
                        .formatted(deployment.prepareServer().port());
        Run failed = shop.server().attempt(wrongPort);
        assertThat(failed.exitCode()).isNotZero();
        assertThat(failed.errors()).contains("no Nextval node has answered", "refused");
        assertThat(shop.insert(1001)).doesNotHaveDuplicates();
    }

    @Test
    void sharesASequenceWithHibernatesOptimizers(@TempDir Path directory) throws Exception {
        Deployment deployment = deployments.start(Version.NEWEST, directory, 1);
        String url = deployment.cluster().url();
        deployment.onCluster(
                "CREATE SEQUENCE order_ids START 101 INCREMENT 50",
                "ALTER SEQUENCE order_ids ADD OPTIMIZER 'pooled 50'");
        List<Long> ids = new ArrayList<>(pooled(url));
        Database shop = deployment.shop(deployment.startServer(""), "shop");
        for (int round = 0; round < 3; round++) {
            ids.addAll(pooled(url));
            ids.addAll(shop.insert(shop.idsLeft() + 2));
            ids.addAll(pooled(url));
            shop.refill();
        }

        assertThat(ids).doesNotHaveDuplicates();
        assertThat(shop.idsLeft()).as("reserveMax, as a distance").isEqualTo(100_000 / 50);
        String comment = "SELECT comment FROM nextval.sequences";
        assertThat(Sql.rows(url, comment)).containsExactly("[optimizers: pooled 50, none]");
        deployment.onCluster("COMMENT ON SEQUENCE order_ids IS NULL");
        shop.refill();
        assertThat(
                        Sql.failure(url, "ALTER SEQUENCE order_ids ADD OPTIMIZER 'hilo 50'")
                                .getSQLState())
                .isEqualTo("23P01");
    }

    /** Returns the ids that the optimizer {@code pooled 50} takes from one draw. */
    private static List<Long> pooled(String url) throws SQLException {
        long value = Sql.next(url, "order_ids");
        return LongStream.rangeClosed(value - 49, value).boxed().toList();
    }
}
