package io.nextval.server.cli.number;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.testkit.Sql;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.UUID;

/**
 * A table that is attached as an event log.
 *
 * @param shop has the name of the sequence, and the table file
 * @param database the URL for the test's own statements
 */
record AttachedLog(Shop shop, String database, String table) {
    /** Creates a database in PostgreSQL, which the commands reach through the relay or not. */
    static AttachedLog create(Servers servers, String sequence, String name, boolean isRelayed)
            throws IOException, SQLException {
        Sql.execute(servers.database("postgres"), "CREATE DATABASE " + name);
        String url = servers.database(name);
        String relayed = url.replace(":" + servers.postgresPort(), ":" + servers.relay().port());
        AttachedLog outbox = new AttachedLog(shop(servers, sequence, name), url, "outbox");
        return outbox.attach(isRelayed ? relayed : url);
    }

    /** Creates the table in an existing database of any kind. */
    static AttachedLog in(Servers servers, String sequence, String url, String table)
            throws IOException, SQLException {
        return new AttachedLog(shop(servers, sequence, sequence + '-' + table), url, table)
                .attach(url);
    }

    private static Shop shop(Servers servers, String sequence, String file) {
        return new Shop(servers, sequence, servers.directory().resolve(file + ".table"));
    }

    private AttachedLog attach(String url) throws IOException, SQLException {
        String id =
                url.startsWith("jdbc:postgresql:")
                        ? "bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY"
                        : url.startsWith("jdbc:sqlite:")
                                ? "integer PRIMARY KEY AUTOINCREMENT"
                                : "bigint AUTO_INCREMENT PRIMARY KEY";
        execute("CREATE TABLE %s (id %s, payload text, number bigint)".formatted(table, id));
        Files.writeString(
                file(),
                """
                database = %s
                sequence = %s
                table = %s
                key-column = nextval_key
                number-column = number
                event-log = true
                """
                        .formatted(url, shop.name(), table));
        Shop.Outcome attached =
                Shop.launch(
                        List.of(
                                "attach",
                                shop.servers().cluster(),
                                option(),
                                "--accept-begin-immediate",
                                "--apply"));
        assertThat(attached.code()).as(attached.text()).isZero();
        return this;
    }

    Path file() {
        return shop.file();
    }

    String option() {
        return "--table-file=" + file();
    }

    void execute(String sql) throws SQLException {
        Sql.execute(database, sql);
    }

    String insertion(UUID key) {
        return "INSERT INTO %s (nextval_key) VALUES ('%s')".formatted(table, key);
    }

    /** Inserts events, and has them numbered and settled. */
    void settle(int count) throws SQLException {
        for (int i = 0; i < count; i++) {
            execute(insertion(UUID.randomUUID()));
        }
        Shop.Outcome outcome = shop.run("--once");
        assertThat(outcome.code()).as(outcome.text()).isZero();
    }

    /** Draws as the numbering does, for a row that the table does not have. Returns its key. */
    UUID draw() throws SQLException {
        UUID key = UUID.randomUUID();
        inCluster("SELECT number_for('%s', 'row@key:" + key + "')");
        return key;
    }

    /** Runs a statement, in which {@code %s} stands for the sequence. */
    void inCluster(String sql) throws SQLException {
        Sql.execute(shop.servers().cluster(), sql.formatted(shop.name()));
    }

    /** The numbers in the order of the ids; an empty text stands for NULL. */
    List<String> numbers() throws SQLException {
        return Sql.rows(database, "SELECT number FROM " + table + " ORDER BY id");
    }

    /** The numbers whose accounts have this state. */
    List<String> accounts(String state) throws SQLException {
        return Sql.rows(
                shop.servers().cluster(),
                "SELECT number FROM nextval.numbers WHERE sequence_name = '%s' AND state = '%s' ORDER BY number"
                        .formatted(shop.name(), state));
    }
}
