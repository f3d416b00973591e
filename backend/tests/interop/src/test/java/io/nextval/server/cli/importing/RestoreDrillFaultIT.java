package io.nextval.server.cli.importing;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.server.postgres.SharedPostgres;
import io.nextval.testkit.Clusters;
import io.nextval.testkit.Size;
import io.nextval.testkit.TestCluster;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.postgresql.PGConnection;

import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.UUID;

/**
 * A restore with a margin and {@code reconcile}, with invoices in PostgreSQL: the cluster is
 * destroyed after more invoices were written than its backup has.
 */
@Timeout(300)
@Tag("sized")
final class RestoreDrillFaultIT {

    @RegisterExtension final Clusters clusters = new Clusters();

    @TempDir private Path directory = Path.of("");

    @Test
    void everyOrderHasOneNumberAndTheReportAccountsForEveryNumber() throws Exception {
        try (SharedPostgres postgres = SharedPostgres.lease();
                Connection shop = postgres.connect()) {
            // No unique constraints: a second number, or a number used twice, must show.
            Sql.run(shop, "CREATE TABLE invoices (order_id uuid, number bigint)");
            TestCluster lost = clusters.start(3, Clusters.SIZED_GROUPS);
            String backup = directory.resolve("backup.sql").toString();
            try (Connection cluster = DriverManager.getConnection(lost.url())) {
                TestCluster.onceAllAreSeen(
                        () -> {
                            Sql.run(cluster, "CREATE SEQUENCE invoices WITH ACCOUNTS");
                            return true;
                        });
                invoice(cluster, shop, 1, 39);
                Sql.run(
                        cluster,
                        "SELECT number_for('invoices', 'cancelled order')",
                        "SELECT void('invoices', 40, '=1+1')");
                assertThat(numberFor(cluster, 40)).as("open in the backup").isEqualTo(41);
                run("dump", lost.url(), "-o", backup, "--margin=100");
                invoice(cluster, shop, 40, 60);
                assertThat(numberFor(cluster, 61)).as("never stored").isEqualTo(62);
                invoice(cluster, shop, 62, 70);
            }
            lost.killAll();

            String url = clusters.start(Size.of(1, 3)).url();
            assertThat(run("sql", url, "-q", "-f", backup).err())
                    .contains("would get a new number");
            Path pairs = directory.resolve("pairs.csv");
            try (OutputStream out = Files.newOutputStream(pairs)) {
                shop.unwrap(PGConnection.class)
                        .getCopyAPI()
                        .copyOut("COPY invoices TO STDOUT (FORMAT csv, HEADER)", out);
            }
            assertThat(
                            run(
                                            "reconcile",
                                            url,
                                            "--sequence=invoices",
                                            "--documents",
                                            pairs.toString(),
                                            "--key-column=order_id")
                                    .out())
                    .contains("loaded: 29; already known: 40");

            try (Connection cluster = DriverManager.getConnection(url)) {
                invoice(cluster, shop, 1, 80); // Every order is retried, and ten are new.
                assertThat(numberFor(cluster, 61)).as("the first after the margin").isEqualTo(142);
                assertThat(Sql.number(cluster, "SELECT settled('invoices')")).isEqualTo(152);
            }
            for (String count :
                    List.of("count(*)", "count(DISTINCT order_id)", "count(DISTINCT number)")) {
                assertThat(Sql.number(shop, "SELECT " + count + " FROM invoices"))
                        .as(count)
                        .isEqualTo(80);
            }
            assertThat(Sql.number(shop, "SELECT max(number) FROM invoices")).isEqualTo(152);

            assertThat(
                            run("audit", url, "--sequence=invoices", "--format=csv")
                                    .out()
                                    .lines()
                                    .filter(row -> row.matches("(summary|number),.*")))
                    .satisfiesExactly(
                            row -> assertThat(row).startsWith("summary,,,,,1,152,,80,1,0,71,"),
                            row -> assertThat(row).matches("number,,,,,40,.*,void,.*'=1\\+1,"),
                            row ->
                                    assertThat(row)
                                            .matches("number,,,,,62,62,1,.*margin of a restore.*"),
                            row ->
                                    assertThat(row)
                                            .matches(
                                                    "number,,,,,72,141,70,.*margin of a restore.*"));
        }
    }

    private static UUID order(int order) {
        return new UUID(0xCAFE, order);
    }

    private static long numberFor(Connection cluster, int order) throws SQLException {
        try (PreparedStatement draw =
                cluster.prepareStatement("SELECT number_for('invoices', ?)")) {
            draw.setObject(1, order(order));
            try (ResultSet row = draw.executeQuery()) {
                row.next();
                return row.getLong(1);
            }
        }
    }

    /** Draws, stores and settles the number of each order; a pair that is stored already stays. */
    private static void invoice(Connection cluster, Connection shop, int first, int last)
            throws SQLException {
        for (int order = first; order <= last; order++) {
            long number = numberFor(cluster, order);
            try (PreparedStatement store =
                    shop.prepareStatement(
                            "INSERT INTO invoices SELECT ?::uuid, ?::bigint EXCEPT SELECT * FROM invoices")) {
                store.setObject(1, order(order));
                store.setLong(2, number);
                store.execute();
            }
            Sql.run(cluster, "SELECT settle('invoices', " + number + ")");
        }
    }

    private static ImportRun run(String... args) {
        ImportRun run = ImportRun.command(args);
        assertThat(run.exitCode()).as(run.out() + run.err()).isZero();
        return run;
    }
}
