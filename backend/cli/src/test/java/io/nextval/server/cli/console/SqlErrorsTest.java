package io.nextval.server.cli.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;

@Timeout(60)
final class SqlErrorsTest {
    @ParameterizedTest
    @ValueSource(strings = {"SECRET = '%s'", "SECRET %s", "SECERT '%s'", "SECRET '%s0'"})
    void theLineOfAnErrorHidesASecret(String clause) throws SQLException {
        String sql =
                "CREATE SEQUENCE s FORMAT '{X:8}' " + clause.replace("%s", "deadbeef".repeat(4));
        try (Connection connection = DriverManager.getConnection("jdbc:nextval:mem:SqlErrorsTest");
                Statement statement = connection.createStatement()) {
            SQLException e = catchThrowableOfType(SQLException.class, () -> statement.execute(sql));
            assertThat(SqlErrors.describe(e, sql))
                    .contains("LINE 1", "****")
                    .doesNotContain("beef");
        }
    }
}
