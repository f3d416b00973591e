package io.nextval.server.cli.number;

import io.nextval.testkit.Sql;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HashSet;
import java.util.Set;

/**
 * Numbers the table {@code invoice} as the releases up to 0.8.0 do without a key column: it draws
 * with a key that it infers from the row's id, stores the number, and settles it.
 */
final class KeylessNumberer {
    private static final String CHECK_VIOLATION = "23514";

    private final String database;
    private final String cluster;
    private final String name;
    private final Set<String> heard = new HashSet<>();
    private final Set<String> refused = new HashSet<>();
    private volatile boolean stopped;

    /**
     * @param name that of the database and of the sequence
     */
    KeylessNumberer(String database, String cluster, String name) {
        this.database = database;
        this.cluster = cluster;
        this.name = name;
    }

    /** Numbers the issued rows until {@link #stop}, and returns each as {@code id|number}. */
    Set<String> run() throws SQLException, InterruptedException {
        String due =
                "SELECT id, tenant, issued_on FROM invoice WHERE issued AND code IS NULL ORDER BY id";
        try (Connection connection = DriverManager.getConnection(database);
                Statement statement = connection.createStatement()) {
            while (!stopped) {
                for (String row : Sql.rows(database, due)) {
                    String[] cells = row.split("\\|", -1);
                    if (!refused.contains(cells[0])) {
                        number(statement, cells[0], cells[1], cells[2]);
                    }
                }
                Thread.sleep(100); // limits the load
            }
        }
        return heard;
    }

    private void number(Statement table, String id, String tenant, String day) throws SQLException {
        String arguments =
                "'%1$s', series => '%2$s', key => 'invoice.code@%1$s:%3$s'"
                        .formatted(name, tenant, id);
        String code =
                Sql.rows(cluster, "SELECT nextcode(%s, on_date => '%s')".formatted(arguments, day))
                        .get(0);
        try {
            table.execute(
                    "UPDATE invoice SET code = '%s' WHERE id = %s AND code IS NULL"
                            .formatted(code, id));
        } catch (SQLException e) {
            if (!CHECK_VIOLATION.equals(e.getSQLState())) {
                throw e;
            }
            refused.add(id);
            return;
        }
        heard.add(id + "|" + code);
        Sql.execute(cluster, "SELECT settle(" + arguments + ")");
    }

    void stop() {
        stopped = true;
    }
}
