package io.nextval.server.soak.workloads;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nextval.server.config.HostPort;
import io.nextval.server.config.NodeConfig;
import io.nextval.server.node.Node;
import io.nextval.testkit.Sql;
import io.nextval.testkit.history.HistoryChecker;
import io.nextval.testkit.history.HistoryRecorder;
import io.nextval.testkit.history.Outcome;
import io.nextval.testkit.history.Report;
import io.nextval.testkit.history.SequenceRule;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.sql.BatchUpdateException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.time.Duration;
import java.util.List;
import java.util.Map;

@Timeout(120)
class BatchesIT {
    @Test
    void recordsEachStatementOfABatchThatFailsInTheMiddle(@TempDir Path data) throws Exception {
        HostPort any = new HostPort("127.0.0.1", 0);
        try (Node node = Node.start(new NodeConfig("n1", data, any, null, any, any, Map.of()))) {
            assertThat(node.awaitReady(Duration.ofSeconds(60))).isTrue();
            String url = "jdbc:nextval://" + node.clientAddress() + "/public";
            Sql.execute(url, "CREATE SEQUENCE few MAXVALUE 5");
            HistoryRecorder history =
                    new HistoryRecorder(1, List.of(SequenceRule.ascending("few")));
            try (Connection connection = DriverManager.getConnection(url)) {
                Batches.plain(connection, history, "few", 3);
                // The sequence has no number left for c.
                assertThatThrownBy(
                                () ->
                                        Batches.keyed(
                                                connection, history, "few", List.of("a", "b", "c")))
                        .isInstanceOf(BatchUpdateException.class);
                Batches.keyed(connection, history, "few", List.of("b", "a", "b"));
            }

            Report report = HistoryChecker.check(history.history());

            assertThat(report.verdict()).as("%s", report).isEqualTo(Report.Verdict.HELD);
            assertThat(report.outcomes())
                    .isEqualTo(Map.of(Outcome.DEFINITE, 8L, Outcome.UNKNOWN, 1L));
        }
    }
}
