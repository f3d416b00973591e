package io.nextval.server.consensus.raft;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;

/** A node that stops returns its blocks, although it has no successor to transfer them to. */
@Timeout(120)
@Tag("thorough")
class BlockAtStopIT {
    private static final String NEXT = "SELECT nextval('s')";

    @Test
    void aCleanStopLeavesNoGap(@TempDir Path directory) throws SQLException {
        String url = "jdbc:nextval:embedded:" + directory;
        try (Connection connection = DriverManager.getConnection(url);
                Statement statement = connection.createStatement()) {
            statement.execute("CREATE SEQUENCE s CACHE 1000 ORDER");
            assertThat(value(statement, "SELECT strictness FROM nextval.sequences"))
                    .isEqualTo("ordered");
            for (int number = 1; number <= 3; number++) {
                assertThat(value(statement, NEXT)).isEqualTo(Integer.toString(number));
            }
        }

        try (Connection connection = DriverManager.getConnection(url);
                Statement statement = connection.createStatement()) {
            assertThat(value(statement, NEXT)).as("the number after 3").isEqualTo("4");
        }
    }

    private static String value(Statement statement, String query) throws SQLException {
        try (ResultSet rows = statement.executeQuery(query)) {
            assertThat(rows.next()).isTrue();
            return rows.getString(1);
        }
    }
}
