package io.nextval.server.endpoint.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nextval.server.config.SecurityConfig;
import io.nextval.testkit.Sql;
import io.nextval.testkit.golden.GoldenCase;
import io.nextval.testkit.golden.GoldenFile;
import io.nextval.testkit.golden.GoldenRunner;
import io.nextval.testkit.golden.PostgresRules;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.sql.BatchUpdateException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.List;

/** Current values and pipelined statements of sessions on the PostgreSQL port. */
@Timeout(120)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class SessionsIT {
    private PostgresNode node;

    @BeforeAll
    void start(@TempDir Path directory) throws InterruptedException {
        node = PostgresNode.start(directory, SecurityConfig.TRUST);
    }

    @AfterAll
    void stop() {
        node.close();
    }

    /** The port must agree with the file in every case, including those marked as differing. */
    @Test
    void currentValuesBelongToSequencesAndNotToNames() throws SQLException {
        GoldenFile file =
                GoldenRunner.files().stream()
                        .filter(each -> each.name().equals("current-value-names.golden"))
                        .findFirst()
                        .orElseThrow();
        long marked =
                file.cases().stream()
                        .filter(golden -> golden.postgres() == GoldenCase.Postgres.DIFFERS)
                        .count();
        String url = "jdbc:postgresql://localhost:" + node.port() + "/nextval?user=nextval";

        assertThat(PostgresRules.differences(url, List.of(file)))
                .allMatch(difference -> difference.startsWith("does not differ any more"))
                .hasSize((int) marked);
    }

    @Test
    void aPipelineDrawsNothingAfterAnError() throws SQLException {
        Sql.execute(node.nativeUrl(), "CREATE SEQUENCE piped WITH ACCOUNTS");
        try (Connection connection = node.connect("nextval", "", "");
                PreparedStatement draw =
                        connection.prepareStatement("SELECT number_for('piped', ?)")) {
            for (int i = 1; i <= 100; i++) {
                draw.setString(1, i == 3 ? "" : "order " + i);
                draw.addBatch();
            }
            assertThatThrownBy(draw::executeBatch)
                    .isInstanceOf(BatchUpdateException.class)
                    .hasFieldOrPropertyWithValue("SQLState", "22023");
        }
        assertThat(Sql.next(node.nativeUrl(), "piped")).isEqualTo(3);
    }
}
