package io.nextval.server.cli.status;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nextval.server.cli.Launcher;
import io.nextval.server.cli.terminal.Streams;
import io.nextval.server.config.HostPort;
import io.nextval.server.config.NodeConfig;
import io.nextval.server.node.Node;
import io.nextval.testkit.Sql;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.BufferedReader;
import java.io.PrintWriter;
import java.io.StringReader;
import java.io.StringWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;

@Timeout(180)
class StatusForecastIT {
    private static final Duration LIMIT = Duration.ofSeconds(60);

    @Test
    void aForecastFailsTheCommandOnlyInItsLastWeekOrWithStrict(@TempDir Path data)
            throws Exception {
        HostPort any = new HostPort("127.0.0.1", 0);
        try (Node node = Node.start(new NodeConfig("n1", data, any, null, any, any, Map.of()))) {
            assertThat(node.awaitReady(LIMIT)).isTrue();
            String url = "jdbc:nextval://" + node.clientAddress() + "/public";
            Sql.execute(url, "CREATE SEQUENCE invoices WITH ACCOUNTS");
            // The forecast spreads these over 13 weeks, which makes one a day.
            Sql.execute(url, "SELECT nextval('invoices') FROM generate_series(1, 91)");
            Sql.execute(url, "ALTER SEQUENCE invoices QUOTA ACCOUNTS 191");

            assertThat(
                            await().atMost(LIMIT)
                                    .until(
                                            () -> run("status", url),
                                            text -> text.contains("in 100 days")))
                    .startsWith("healthy, with a warning: draws of sequence")
                    .endsWith("exit code 0");
            assertThat(run("status", "--strict", url)).endsWith("exit code 1");

            Sql.execute(url, "ALTER SEQUENCE invoices QUOTA ACCOUNTS 94");
            assertThat(
                            await().atMost(LIMIT)
                                    .until(
                                            () -> run("status", url),
                                            text -> text.contains("in 3 days")))
                    .startsWith("action needed: draws of sequence")
                    .endsWith("exit code 1");
        }
    }

    /** Returns the command's output and its exit code. */
    static String run(String... arguments) {
        StringWriter out = new StringWriter();
        PrintWriter writer = new PrintWriter(out);
        Streams streams = new Streams(new BufferedReader(new StringReader("")), writer, writer);
        int code = new Launcher(streams).run(arguments);
        return out + "exit code " + code;
    }
}
