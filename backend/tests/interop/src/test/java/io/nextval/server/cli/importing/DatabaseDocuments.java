package io.nextval.server.cli.importing;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.testkit.Sql;

import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** Restores, reconciles and audits with the documents in a real database. */
final class DatabaseDocuments {

    private static final String CLUSTER = "jdbc:nextval:mem:DatabaseDocuments";
    private static final String KEY = "a0eebc99-9c0b-4ef8-bb6d-6bb9bd380a1";

    private DatabaseDocuments() {}

    /** The table has CHAR columns, timestamps, UUIDs in capitals, line items and its own states. */
    static synchronized void assertReads(String database, String uuidType, Path directory)
            throws SQLException {
        String dump = directory.resolve("documents.sql").toString();
        Sql.execute(CLUSTER, "DROP SEQUENCE IF EXISTS s");
        Sql.execute(
                CLUSTER,
                "CREATE SEQUENCE s WITH ACCOUNTS WITH SERIES PER YEAR FORMAT '{YYYY}-{N}'");
        assertThat(draw(1)).containsExactly("2026-1");
        assertThat(ImportRun.command("dump", CLUSTER, "-o", dump).exitCode()).isZero();
        Sql.execute(CLUSTER, "DROP SEQUENCE s");
        Sql.execute(
                database,
                "CREATE TABLE line_items (tenant CHAR(8), code CHAR(12), issued TIMESTAMP, ref "
                        + uuidType
                        + ", item INT, status CHAR(10))");
        for (int item = 2; item < 8; item++) {
            Sql.execute(
                    database,
                    "INSERT INTO line_items VALUES ('001', '2026-%1$d', '2026-03-02 23:30:00', '%2$s%1$d', %3$d, '%4$s')"
                            .formatted(
                                    item / 2,
                                    KEY.toUpperCase(Locale.ROOT),
                                    item,
                                    item < 6 ? "Paid" : "Voided"));
        }

        for (List<String> command :
                List.of(
                        List.of("restore", "--dump", dump),
                        List.of("reconcile"),
                        List.of("audit"))) {
            ImportRun run = run(command, database, "SELECT * FROM line_items");
            assertThat(run.exitCode()).as(run.out() + run.err()).isZero();
        }

        assertThat(draw(2)).containsExactly("2026-2");
        assertThat(draw(4)).containsExactly("2026-4");
        assertThat(Sql.rows(CLUSTER, "SELECT state FROM nextval.numbers ORDER BY number"))
                .containsExactly("settled", "settled", "void", "open");
        assertThat(run(List.of("audit"), database, "DELETE FROM line_items").exitCode())
                .isEqualTo(2);
        assertThat(Sql.rows(database, "SELECT count(*) FROM line_items")).containsExactly("6");
    }

    private static ImportRun run(List<String> command, String database, String query) {
        return ImportRun.command(
                Stream.concat(
                                command.stream(),
                                Stream.of(
                                        CLUSTER,
                                        "--documents=s=" + database,
                                        "--query=" + query,
                                        "--series-column=tenant",
                                        "--date-column=issued",
                                        "--key-column=ref",
                                        "--states=Paid=settled,Voided=void"))
                        .toArray(String[]::new));
    }

    private static List<String> draw(int order) throws SQLException {
        return Sql.rows(
                CLUSTER,
                "SELECT nextcode('s', series => '001', on_date => '2026-03-02', key => '"
                        + KEY
                        + order
                        + "')");
    }
}
