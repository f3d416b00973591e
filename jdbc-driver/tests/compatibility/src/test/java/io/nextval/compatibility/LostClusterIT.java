package io.nextval.compatibility;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;

import org.apache.commons.dbcp2.BasicDataSource;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.sql.SQLException;

import javax.sql.DataSource;

/** The error that a pool's borrower gets when no node is reachable. */
@Timeout(60)
@Tag("nightly")
final class LostClusterIT {
    /** How long HikariCP lends a connection again without validating it. */
    private static final String TRUSTED = "com.zaxxer.hikari.aliveBypassWindowMs";

    private TestNode node;

    @BeforeEach
    void start(@TempDir Path folder) throws Exception {
        node = TestNode.start(folder);
        System.setProperty(TRUSTED, "-1");
    }

    @AfterEach
    void stop() {
        System.clearProperty(TRUSTED);
        node.close();
    }

    @Test
    void hikariNamesTheUnreachableNodeWithinItsConnectionTimeout() throws SQLException {
        HikariConfig config = new HikariConfig();
        config.setJdbcUrl(node.url());
        config.setConnectionTimeout(6_000);
        try (HikariDataSource pool = new HikariDataSource(config)) {
            SQLException failure = failure(pool);
            assertThat(failure.getMessage()).contains("Connection is not available");
            assertSaysWhy(failure.getCause());
        }
    }

    @Test
    void dbcp2ReportsTheErrorAfterTheDriverTimesOut() throws SQLException {
        try (BasicDataSource pool = new BasicDataSource()) {
            pool.setUrl(node.url() + "?retryTimeout=3000");
            assertSaysWhy(failure(pool));
        }
    }

    /** The error of the first attempt to borrow a connection after the node has stopped. */
    private SQLException failure(DataSource pool) throws SQLException {
        pool.getConnection().close();
        node.close();
        return catchThrowableOfType(SQLException.class, pool::getConnection);
    }

    private void assertSaysWhy(@Nullable Throwable failure) {
        assertThat(failure)
                .isInstanceOfSatisfying(
                        SQLException.class, e -> assertThat(e.getSQLState()).isEqualTo("08001"))
                .hasMessage(
                        "cannot connect to any node: " + node.address() + " Connection refused");
    }
}
