package io.nextval.server.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nextval.testkit.Installation;
import io.nextval.testkit.NodeAddress;
import io.nextval.testkit.Sql;
import io.nextval.timeouts.Timeouts;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** The operator's {@code conf/logback.xml} controls the destination and level of a server's log. */
@Timeout(120)
@Tag("thorough")
@Tag("nightly")
final class LoggingFaultIT {
    private static final String CONF = "logback.xml";
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    @TempDir private Path directory = Path.of("");
    private Path logs = directory;
    private Installation installed;

    private NodeAddress address;

    @BeforeEach
    void install() throws IOException {
        installed = Installation.create(directory.resolve("nextval"));
        logs = directory.resolve("logs");
        address = NodeAddress.create("n1", directory);
    }

    @AfterEach
    void end() throws IOException {
        installed.close();
    }

    private Process start() throws IOException {
        return installed.start(Map.of(), out(), err(), address.arguments());
    }

    private Path out() {
        return directory.resolve("out");
    }

    private Path err() {
        return directory.resolve("err");
    }

    private void logToFiles() throws IOException {
        installed.edit(CONF, "Use one per node.", "Use one per node. -->");
        installed.edit(CONF, "/var/log/nextval", logs.toString());
        installed.edit(CONF, "  -->\n", "");
    }

    private List<Path> olderFiles() throws IOException {
        try (Stream<Path> files = Files.list(logs)) {
            return files.filter(file -> file.toString().endsWith(".log.gz")).toList();
        }
    }

    @Test
    void logsToStandardErrorByDefault() throws Exception {
        Process server = start();
        await().atMost(PATIENCE).until(() -> Files.readString(out()).contains("ready"));
        assertThat(err()).content().contains("audit: event=START").contains("group 1: leading");
        server.destroy();
        assertThat(server.waitFor()).isZero();
    }

    @Test
    void logsToRotatedFilesWithASeparateAuditLog() throws Exception {
        logToFiles();
        installed.edit(CONF, "100MB", "5KB");
        installed.edit(CONF, "30 seconds\"", "100 milliseconds\"");
        Process server = start();
        await().atMost(PATIENCE).until(() -> Files.readString(out()).contains("ready"));
        assertThat(logs.resolve("nextval.log"))
                .content()
                .contains("group 1: leading")
                .doesNotContain("event=");
        assertThat(logs.resolve("audit.log")).content().contains("event=START").hasLineCount(1);
        assertThat(olderFiles()).isEmpty();

        installed.edit(CONF, "ratis\" level=\"ERROR", "ratis\" level=\"TRACE");
        String url = "jdbc:nextval://" + address.client();
        Sql.execute(url, "CREATE SEQUENCE s");
        await().atMost(PATIENCE).until(() -> Sql.next(url, "s") > 0 && olderFiles().size() > 1);
        server.destroy();
        assertThat(server.waitFor()).isZero();
        assertThat(err()).isEmptyFile();
    }

    @Test
    void aServerWithAnUnwritableLogReportsItAndDoesNotStart() throws Exception {
        logToFiles();
        Files.writeString(logs, "no directory");
        Process server = start();
        assertThat(server.waitFor(Timeouts.seconds(60), TimeUnit.SECONDS)).isTrue();
        assertThat(server.exitValue()).isEqualTo(2);
        assertThat(err())
                .content()
                .hasLineCount(1)
                .contains("nextval: cannot apply the logging configuration")
                .contains(logs + "/nextval.log");
    }
}
