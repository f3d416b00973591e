package io.nextval.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.jdbc.NextvalDataSource;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

import javax.sql.DataSource;

/** The draws of docs/develop/jdbc.md, repeated in one transaction of each of its data sources. */
@Timeout(60)
final class RepeatedCallsIT {
    @Test
    void eachCallInOneTransactionDrawsNewNumbers() throws Exception {
        try (TestNode node = TestNode.start("RepeatedCallsIT")) {
            for (Pool kind : Pool.values()) {
                try (Pool.Opened pool = kind.open(node.url(), 1)) {
                    assertNewNumbers(kind.title(), pool.dataSource());
                }
            }
            NextvalDataSource source = new NextvalDataSource();
            source.setServerName(node.address());
            source.setUser("app");
            assertNewNumbers("without a pool", source);
        }
    }

    private static void assertNewNumbers(String title, DataSource source) throws SQLException {
        Sql.execute(source, "DROP SEQUENCE IF EXISTS orders; CREATE SEQUENCE orders");
        List<Long> drawn = new ArrayList<>();
        try (Connection connection = source.getConnection();
                PreparedStatement one = connection.prepareStatement("SELECT nextval('orders')");
                PreparedStatement many =
                        connection.prepareStatement(
                                "SELECT nextval('orders') FROM generate_series(1, ?)")) {
            connection.setAutoCommit(false);
            many.setInt(1, 2);
            for (int i = 0; i < 2; i++) {
                read(one.executeQuery(), drawn);
                read(many.executeQuery(), drawn);
                one.addBatch();
                one.addBatch();
                one.executeBatch();
                read(one.getGeneratedKeys(), drawn);
            }
            connection.commit();
        }
        assertThat(drawn).as(title).containsExactly(1L, 2L, 3L, 4L, 5L, 6L, 7L, 8L, 9L, 10L);
    }

    private static void read(ResultSet rows, List<Long> drawn) throws SQLException {
        try (rows) {
            while (rows.next()) {
                drawn.add(rows.getLong(1));
            }
        }
    }
}
