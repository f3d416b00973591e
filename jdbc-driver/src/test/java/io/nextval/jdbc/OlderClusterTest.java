package io.nextval.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nextval.client.calls.ScriptedCluster;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Properties;

/** The wrapping driver's side of a cluster that is too old to protect sequences. */
@Timeout(60)
class OlderClusterTest {
    private final ScriptedCluster cluster = new ScriptedCluster(1);

    @BeforeEach
    void create() {
        cluster.create("a", 1_000);
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    @Test
    void stillDrawsAndCreates() throws SQLException {
        assertThat(run(false, "select nextval('a')")).isEqualTo(1);
        assertThat(run(false, "select nextval('a')")).isEqualTo(2);
        run(false, "create sequence b");
        assertThat(run(false, "select nextval('b')")).isEqualTo(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"drop sequence a", "select setval('a', 1, false)"})
    void doesNotChangeASequenceThatMayHaveIssuedNumbers(String sql) throws SQLException {
        assertThat(run(false, "select nextval('a')")).isEqualTo(1);
        assertThatThrownBy(() -> run(false, sql))
                .hasFieldOrPropertyWithValue("SQLState", "0AX00")
                .hasMessageContaining(
                        "was not changed, because the cluster cannot check whether"
                                + " it has issued numbers (syntax error")
                .hasMessageContaining("nextval.owner=true");
        assertThat(run(false, "select nextval('a')")).isEqualTo(2);
        run(true, sql);
        run(true, "create sequence a");
        assertThat(run(false, "select nextval('a')")).isEqualTo(1);
    }

    private long run(boolean owner, String sql) throws SQLException {
        try (Connection connection =
                        NextvalDriver.CLUSTER.connect(cluster.url(), new Properties(), owner);
                Statement statement = connection.createStatement()) {
            if (!statement.execute(sql)) {
                return 0;
            }
            try (ResultSet row = statement.getResultSet()) {
                row.next();
                return row.getLong(1);
            }
        }
    }
}
