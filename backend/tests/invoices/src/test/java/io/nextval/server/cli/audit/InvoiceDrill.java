package io.nextval.server.cli.audit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nextval.jdbc.DocumentNumberer;
import io.nextval.testkit.Sql;

import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;

/** An invoice table in H2 for the sequence {@code inv}, whose rows may have keys. */
abstract class InvoiceDrill {
    static final String DAY = "2026-06-01";
    static final String YEARLY =
            "CREATE SEQUENCE inv PER YEAR FORMAT 'INV-{YYYY}-{N}' WITH ACCOUNTS";
    static final String KEYED = "key-column = token";

    final String database = "jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1";

    @SuppressWarnings("NullAway.Init")
    DocumentDrill drill;

    @BeforeEach
    void createTable(@TempDir Path directory) throws SQLException, InterruptedException {
        drill = new DocumentDrill(directory, InvoiceDrill::emptyCluster);
        createTable("invoice");
    }

    private static String emptyCluster() throws SQLException {
        String cluster = "jdbc:nextval:mem:InvoiceDrill";
        for (String name : Sql.rows(cluster, "SELECT name FROM nextval.sequences")) {
            Sql.execute(cluster, "DROP SEQUENCE " + name);
        }
        return cluster;
    }

    void createTable(String name) throws SQLException {
        db(
                "CREATE TABLE "
                        + name
                        + " (id BIGINT PRIMARY KEY, token VARCHAR(36), kind VARCHAR(9) DEFAULT 'invoice', issued DATE DEFAULT '"
                        + DAY
                        + "', code VARCHAR(20), posted BOOLEAN DEFAULT TRUE)");
    }

    @AfterEach
    void dropDatabase() throws SQLException {
        db("DROP ALL OBJECTS");
    }

    void db(String statement) throws SQLException {
        Sql.execute(database, statement);
    }

    /** Describes a table, with further lines for its file. */
    String describe(String table, String... more) throws IOException {
        return drill.describe(
                table,
                "database = " + database,
                "sequence = inv",
                "table = " + table,
                "number-column = code",
                "date-column = issued",
                "when = posted",
                String.join("\n", more));
    }

    /** The UUID of the row with this id. */
    static String token(int id) {
        return new UUID(1, id).toString();
    }

    static String key(int id) {
        return "row@key:" + token(id);
    }

    /** Inserts final invoices with keys and without numbers. */
    void insert(int... ids) throws SQLException {
        for (int id : ids) {
            db("INSERT INTO invoice (id, token) VALUES (%d, '%s')".formatted(id, token(id)));
        }
    }

    /** Inserts an invoice that has a text and no key. */
    void insertOld(int id, String code) throws SQLException {
        db("INSERT INTO invoice (id, code) VALUES (%d, '%s')".formatted(id, code));
    }

    List<String> codes() throws SQLException {
        return Sql.rows(database, "SELECT code FROM invoice ORDER BY id");
    }

    String draw(String key) throws SQLException {
        return Sql.rows(
                        drill.cluster(),
                        "SELECT nextcode('inv', on_date => '%s', key => '%s')".formatted(DAY, key))
                .get(0);
    }

    /** Runs the numbering of the invoices until its listener has got exactly these numbers. */
    void assertAnnounced(String... numbers) throws SQLException {
        Set<String> heard = ConcurrentHashMap.newKeySet();
        JdbcDataSource source = new JdbcDataSource();
        source.setURL(database);
        DocumentNumberer numberer =
                DocumentNumberer.of(source, "invoice", "id", "code")
                        .keyColumn("token")
                        .date("issued")
                        .when("posted")
                        .listener(row -> heard.add(row.number()))
                        .start(drill.cluster(), "inv");
        try {
            await().atMost(Duration.ofSeconds(10))
                    .until(
                            () ->
                                    heard.size() >= numbers.length
                                            && drill.accounts().stream()
                                                    .noneMatch(
                                                            account -> account.contains("|open|")));
        } finally {
            numberer.close();
        }
        assertThat(heard).containsExactlyInAnyOrder(numbers);
    }
}
