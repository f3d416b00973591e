package io.nextval.server.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** DatabaseMetaData with more sequences than fit into one result from the server. */
@Timeout(300)
@Tag("thorough")
@Tag("nightly")
class LargeCatalogIT {
    private static final String URL = "jdbc:nextval:mem:large-catalog";
    private static final int SEQUENCES = 12_000;
    private static final int THREADS = 48;

    private static void create(int first) throws SQLException {
        try (Connection connection = DriverManager.getConnection(URL);
                Statement statement = connection.createStatement()) {
            for (int i = first; i < SEQUENCES; i += THREADS) {
                statement.execute("CREATE SEQUENCE s" + i);
            }
        }
    }

    private static void createAll() throws Exception {
        ExecutorService threads = Executors.newFixedThreadPool(THREADS);
        try {
            List<Future<?>> running = new ArrayList<>();
            for (int i = 0; i < THREADS; i++) {
                int first = i;
                running.add(
                        threads.submit(
                                () -> {
                                    create(first);
                                    return null;
                                }));
            }
            for (Future<?> each : running) {
                each.get();
            }
        } finally {
            threads.shutdownNow();
        }
    }

    @Test
    void listsEverySequenceAndEachOfItsColumnsOnceAndInOrder() throws Exception {
        try (Connection connection = DriverManager.getConnection(URL)) {
            createAll();
            DatabaseMetaData told = connection.getMetaData();
            Set<String> names = new HashSet<>();
            List<String> order = new ArrayList<>();
            try (ResultSet rows = told.getTables(null, null, null, new String[] {"SEQUENCE"})) {
                while (rows.next()) {
                    names.add(rows.getString("TABLE_NAME"));
                    order.add(rows.getString("TABLE_NAME"));
                }
            }
            assertThat(order).hasSize(SEQUENCES).isSorted();
            assertThat(names).hasSize(SEQUENCES);
            List<String> columns = new ArrayList<>();
            try (ResultSet rows = told.getColumns(null, null, null, null)) {
                while (rows.next()) {
                    if (names.contains(rows.getString("TABLE_NAME"))) {
                        columns.add(
                                rows.getString("TABLE_NAME")
                                        + ' '
                                        + rows.getInt("ORDINAL_POSITION"));
                    }
                }
            }
            assertThat(columns).hasSize(3 * SEQUENCES).isSorted().doesNotHaveDuplicates();
        }
    }
}
