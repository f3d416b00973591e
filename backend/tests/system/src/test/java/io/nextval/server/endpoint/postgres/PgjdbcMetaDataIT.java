package io.nextval.server.endpoint.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.server.config.SecurityConfig;
import io.nextval.testkit.Sql;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;

/** The {@link DatabaseMetaData} of PostgreSQL's JDBC driver. */
@Timeout(120)
final class PgjdbcMetaDataIT {
    private static PostgresNode node;

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        node = PostgresNode.start(directory, SecurityConfig.TRUST);
        Sql.execute(node.nativeUrl(), "CREATE SEQUENCE orders");
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    /** The driver sends other queries if a call has names or patterns. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void answersEveryCallThatTheDriverImplements(boolean named) throws Exception {
        List<String> failures = new ArrayList<>();
        try (Connection connection = node.connect("anna", "", "")) {
            for (Method method : DatabaseMetaData.class.getDeclaredMethods()) {
                try {
                    if (method.invoke(connection.getMetaData(), arguments(method, named))
                            instanceof ResultSet rows) {
                        rows.close();
                    }
                } catch (InvocationTargetException e) {
                    if (!(e.getCause() instanceof SQLFeatureNotSupportedException)) {
                        failures.add(method.getName() + ": " + e.getCause());
                    }
                }
            }
        }
        assertThat(failures).isEmpty();
    }

    private static @Nullable Object[] arguments(Method method, boolean named) {
        Iterator<String> names =
                List.of("nextval", "public", "orders", "nextval", "public", "orders").iterator();
        Class<?>[] types = method.getParameterTypes();
        @Nullable Object[] arguments = new @Nullable Object[types.length];
        for (int i = 0; i < types.length; i++) {
            if (types[i] == int.class) {
                arguments[i] = 0;
            } else if (types[i] == boolean.class) {
                arguments[i] = named;
            } else if (types[i] == String.class && named) {
                arguments[i] = names.next();
            }
        }
        return arguments;
    }

    @Test
    void describesSequencesViewsAndLimits() throws SQLException {
        try (Connection connection = node.connect("anna", "", "")) {
            DatabaseMetaData meta = connection.getMetaData();
            assertThat(
                            rows(
                                    meta.getTables(null, "pub%", "ord_rs", null),
                                    "TABLE_NAME",
                                    "TABLE_TYPE"))
                    .containsExactly("orders SEQUENCE");
            assertThat(
                            rows(
                                    meta.getColumns(null, "nextval", "events", "%e%n%"),
                                    "COLUMN_NAME",
                                    "ORDINAL_POSITION"))
                    .containsExactly("happened 1", "event 2", "user_name 3");
            assertThat(
                            rows(
                                    meta.getColumns(null, "nextval", "events", "user%"),
                                    "TYPE_NAME",
                                    "ORDINAL_POSITION"))
                    .containsExactly("text 3");
            assertThat(meta.getSQLKeywords().split(",", -1))
                    .contains("ilike")
                    .doesNotContain("select");
            assertThat(meta.getMaxTableNameLength()).isEqualTo(63);
            assertThat(meta.getDefaultTransactionIsolation())
                    .isEqualTo(connection.getTransactionIsolation());
        }
    }

    private static List<String> rows(ResultSet rows, String first, String second)
            throws SQLException {
        List<String> found = new ArrayList<>();
        try (rows) {
            while (rows.next()) {
                found.add(rows.getString(first) + " " + rows.getString(second));
            }
        }
        return found;
    }
}
