package io.nextval.server.cli.number;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.testkit.Sql;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.postgresql.PGConnection;

import java.io.InputStream;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.GZIPInputStream;

/**
 * Adds the key to the table that release 0.5.0 has numbered. Each tenant has 1,050 invoices, of
 * which the first 1,000 are summarized.
 */
@Timeout(180)
@SuppressWarnings("NullAway.Init")
final class ReleasedKeylessTableIT {
    private static final Path FIXTURES = Shop.ROOT.resolve("backend/tests/released/0.5.0");

    private Servers servers;
    private Shop shop;

    /** The table's name in its inferred keys. */
    private String name;

    @BeforeEach
    void load(@TempDir Path directory) throws Exception {
        servers = new Servers(directory);
        shop = new Shop(servers, "postgres", directory.resolve("invoice.table"));
        Files.writeString(
                shop.file(),
                Files.readString(FIXTURES.resolve("invoice.table"))
                        .replace("27799", Integer.toString(servers.postgresPort())));
        try (InputStream in =
                        new GZIPInputStream(
                                Files.newInputStream(FIXTURES.resolve("invoice-table.sql.gz")));
                Connection database = DriverManager.getConnection(servers.database("postgres"))) {
            String[] parts =
                    new String(in.readAllBytes(), StandardCharsets.UTF_8)
                            .replaceAll("(?m)^\\\\(un)?restrict.*", "")
                            .split("COPY .* FROM stdin;\n|\\\\\\.\n", -1);
            shop.execute(parts[0]);
            long unused =
                    database.unwrap(PGConnection.class)
                            .getCopyAPI()
                            .copyIn("COPY invoice FROM stdin", new StringReader(parts[1]));
            shop.execute(parts[2]);
        }
        run(0, "restore", "--dump=" + FIXTURES.resolve("dump.sql.gz"));
        name =
                Sql.rows(servers.cluster(), "SELECT key FROM nextval.numbers WHERE number = 1050")
                        .get(0)
                        .replaceFirst(":.*", "");
    }

    @AfterEach
    void stop() throws Exception {
        servers.close();
    }

    @Test
    void aRowThatHasDrawnKeepsItsNumber() throws Exception {
        shop.execute(
                "INSERT INTO invoice SELECT id, 'acme', 'issued', '2026-06-03' FROM generate_series(2102, 2104) id");
        String unstored = draw(2103);
        String unannounced = draw(2104);
        shop.execute("UPDATE invoice SET code = '" + unannounced + "' WHERE id = 2104");
        assertThat(run(2, "number", "--once")).contains("has no key-column", "nextval attach");

        assertThat(addKey(0)).contains(unstored + " (id 2103)");
        run(0, "number", "--once");

        assertThat(shop.codes()).endsWith("", "INV-2026-1053", unstored, unannounced);
        assertThat(run(0, "audit", "--open-minutes=0")).contains("No gaps");
    }

    @Test
    void aRowThatMayHaveHadANumberGetsNoKey() throws Exception {
        shop.execute("UPDATE invoice SET code = NULL WHERE id IN (7, 8, 2099)");
        shop.execute("INSERT INTO invoice VALUES (2102, 'beta', 'issued', '2026-06-03')");

        assertThat(addKey(1))
                .contains(
                        "WHERE id IN (2099, 7, 8)",
                        "id 7: the table lacks summarized numbers",
                        "id 2099: a numbering without a key column has drawn INV-2026-1050");
        run(1, "number", "--once");

        assertThat(
                        Sql.rows(
                                servers.database("postgres"),
                                "SELECT id FROM invoice WHERE code IS NULL ORDER BY id"))
                .containsExactly("7", "8", "2099", "2101");
        assertThat(shop.codes()).endsWith("INV-2026-1051");
    }

    /** The database may have gone back in time, and have given the id to another document. */
    @Test
    void anOpenNumberIsHeldIfTheTableLacksOthers() throws Exception {
        shop.execute(
                "DELETE FROM invoice WHERE id = 2100; INSERT INTO invoice VALUES (2102, 'acme', 'issued', '2026-06-03')");
        String open = draw(2102);

        assertThat(addKey(1))
                .contains("id 2102: a numbering without a key column has drawn " + open);
        assertThat(run(1, "number", "--held")).contains("id 2102");
        run(1, "number", "--release=2102", "--as=new");
        run(0, "number", "--release=2102", "--as=same");
        run(0, "number", "--once");

        assertThat(shop.codes()).endsWith(open);
        assertThat(
                        Sql.rows(
                                servers.cluster(),
                                "SELECT key FROM nextval.numbers WHERE state = 'open'"))
                .isEmpty();
    }

    /** Draws as the numbering of that release does. */
    private String draw(int id) throws Exception {
        return Sql.rows(
                        servers.cluster(),
                        "SELECT nextcode('invoices', series => 'acme', on_date => '2026-06-03', key => '%s:%d')"
                                .formatted(name, id))
                .get(0);
    }

    private String addKey(int code) {
        return run(code, "attach", "--apply", "--switch", "--write-table-file=" + shop.file());
    }

    private String run(int code, String command, String... options) {
        List<String> arguments =
                new ArrayList<>(List.of(command, servers.cluster(), "--table-file=" + shop.file()));
        arguments.addAll(List.of(options));
        Shop.Outcome outcome = Shop.launch(arguments);
        assertThat(outcome.code()).as(outcome.text()).isEqualTo(code);
        return outcome.text();
    }
}
