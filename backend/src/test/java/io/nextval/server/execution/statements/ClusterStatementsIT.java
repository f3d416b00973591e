package io.nextval.server.execution.statements;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.nextval.server.execution.LiveNode;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;

/** ALTER CLUSTER on a cluster of one node, from the driver to the log and back. */
@Timeout(120)
class ClusterStatementsIT {
    private LiveNode node;
    private Connection connection;

    @BeforeEach
    void start(@TempDir Path directory) throws SQLException {
        node = new LiveNode(directory);
        connection = node.connect("test");
    }

    @AfterEach
    void stop() throws SQLException {
        connection.close();
        node.close();
    }

    @Test
    void refusesToRemoveTheOnlyNodeAndUnknownOnes() {
        assertThat(refused("ALTER CLUSTER REMOVE NODE live"))
                .contains("55000", "node \"live\" cannot be removed now", "is the only node");
        assertThat(refused("ALTER CLUSTER REMOVE NODE n2"))
                .contains("42704", "node \"n2\" is not in the cluster");
    }

    @Test
    void saysThatMoreReplicasNeedMoreNodes() throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute("ALTER CLUSTER SET REPLICAS 5");
            assertThat(statement.getWarnings().getMessage())
                    .isEqualTo("there is one node: groups get more voters as nodes join");
        }
        assertThat(node.view().replicas().get(0).state().replicas()).isEqualTo(5);
    }

    @Test
    void announcesAHostAndSaysThatWithoutTlsNobodyNeedsIt() throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute("ALTER CLUSTER ADD HOST 'db4'");
            assertThat(statement.getWarnings().getMessage())
                    .isEqualTo(
                            "ADD HOST is not needed, because the nodes do not use TLS between them");
        }
        assertThat(node.view().replicas().get(0).state().expectedHosts()).containsExactly("db4");
    }

    private String refused(String sql) {
        SQLException refusal =
                catchThrowableOfType(
                        SQLException.class,
                        () -> {
                            try (Statement statement = connection.createStatement()) {
                                statement.execute(sql);
                            }
                        });
        return refusal.getSQLState() + ' ' + refusal.getMessage();
    }
}
