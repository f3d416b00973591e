package io.nextval.server.cli.number;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.testkit.Sql;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/**
 * An attached event log in the table {@code outbox}, with a sequence of its own.
 *
 * @param database its URL
 */
record Outbox(String cluster, String sequence, String database, Path file) {
    private static final String IN_POSTGRES =
            "CREATE TABLE outbox (id bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY, payload jsonb NOT NULL, number bigint)";

    /** With triggers, MariaDB 11.4.5 refuses INSERT ... SELECT into a NOT NULL column. */
    private static final String IN_MARIADB =
            "CREATE TABLE outbox (id bigint AUTO_INCREMENT PRIMARY KEY, payload text, number bigint)";

    private static final String DESCRIPTION =
            """
            database = %s
            sequence = %s
            table = outbox
            key-column = nextval_key
            number-column = number
            event-log = true
            """;

    /** Creates the table in an empty database of PostgreSQL or MariaDB, and attaches it. */
    static Outbox attach(String cluster, String sequence, String database, Path directory)
            throws IOException, SQLException {
        Path file = directory.resolve(sequence + ".table");
        Files.writeString(file, DESCRIPTION.formatted(database, sequence));
        Outbox outbox = new Outbox(cluster, sequence, database, file);
        Sql.execute(database, outbox.isInPostgres() ? IN_POSTGRES : IN_MARIADB);
        Shop.Outcome outcome =
                Shop.launch(outbox.arguments("attach", "--sequence-options=", "--apply"));
        assertThat(outcome.code()).as(outcome.text()).isZero();
        return outbox;
    }

    boolean isInPostgres() {
        return database.startsWith("jdbc:postgresql:");
    }

    List<String> arguments(String command, String... options) {
        List<String> arguments = new ArrayList<>(List.of(command, cluster, "--table-file=" + file));
        arguments.addAll(List.of(options));
        return arguments;
    }

    /** The statement that inserts this many events. */
    String insert(int count) {
        return "INSERT INTO outbox (payload) SELECT '{}' FROM "
                + (isInPostgres() ? "generate_series(1, " + count + ")" : "seq_1_to_" + count);
    }

    /** The cluster's query for the last number that a reader may take. */
    String settled() {
        return "SELECT settled('" + sequence + "')";
    }
}
