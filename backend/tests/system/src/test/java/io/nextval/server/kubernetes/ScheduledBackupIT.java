package io.nextval.server.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.nextval.authority.TestAuthority;
import io.nextval.server.config.Auth;
import io.nextval.server.config.HostPort;
import io.nextval.server.config.NodeConfig;
import io.nextval.server.config.SecurityConfig;
import io.nextval.server.config.TlsConfig;
import io.nextval.server.node.Node;
import io.nextval.testkit.Distribution;
import io.nextval.testkit.SourceTree;
import io.nextval.timeouts.Timeouts;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;

/**
 * Runs the commands of the backup unit and of the CronJob against a node with TLS and passwords.
 */
@Timeout(240)
@Tag("thorough")
final class ScheduledBackupIT {
    private static final HostPort ANY = new HostPort("127.0.0.1", 0);
    private static final Path ASSEMBLY = SourceTree.ASSEMBLY;
    private static final Path UNIT = ASSEMBLY.resolve("conf/nextval-backup.service");
    private static final String OLD = "nextval-20200101T000000Z.sql";
    private static final String LATER = "nextval-29990101T000000Z.sql";

    @TempDir Path root;

    /** Moves the paths of an installation below the test's directory. */
    private String placed(String text) {
        return text.replaceAll(
                "/(opt|etc|var/lib)/nextval", Matcher.quoteReplacement(root.toString()) + "$0");
    }

    private Path directory(String path) throws IOException {
        return Files.createDirectories(Path.of(placed(path)));
    }

    @BeforeEach
    void install() throws IOException {
        Path bin = directory("/opt/nextval/bin");
        Files.copy(
                ASSEMBLY.resolve("bin/nextval-backup"),
                bin.resolve("nextval-backup"),
                StandardCopyOption.COPY_ATTRIBUTES);
        Files.createSymbolicLink(
                bin.resolve("nextval"), Distribution.find().directory().resolve("bin/nextval"));
    }

    private static List<String> unit(String name) throws IOException {
        return Files.readAllLines(UNIT).stream()
                .filter(line -> line.startsWith(name + "="))
                .map(line -> line.substring(name.length() + 1))
                .toList();
    }

    /** Returns the exit code and the output. */
    private String run(List<String> command, Map<String, String> variables) throws Exception {
        Path output = root.resolve("output");
        ProcessBuilder builder =
                new ProcessBuilder(command.stream().map(this::placed).toList())
                        .redirectErrorStream(true)
                        .redirectOutput(output.toFile());
        variables.forEach((name, value) -> builder.environment().put(name, placed(value)));
        Process process = builder.start();
        try {
            assertThat(process.waitFor(Timeouts.seconds(100), TimeUnit.SECONDS)).isTrue();
            return process.exitValue() + " " + Files.readString(output);
        } finally {
            process.destroyForcibly();
        }
    }

    private static List<String> names(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.map(file -> file.getFileName().toString()).sorted().toList();
        }
    }

    private static String text(Path dump) throws IOException {
        try (InputStream in = new GZIPInputStream(Files.newInputStream(dump))) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    @Test
    void systemdUnderstandsTheUnitAndTheTimer() throws Exception {
        String analyze = "/usr/bin/systemd-analyze";
        assumeTrue(Files.isExecutable(Path.of(analyze)), "there is no systemd here");
        Path service =
                Files.writeString(
                        root.resolve("nextval-backup.service"), placed(Files.readString(UNIT)));
        Path timer =
                Files.copy(
                        UNIT.resolveSibling("nextval-backup.timer"),
                        root.resolve("nextval-backup.timer"));
        assertThat(
                        run(
                                List.of(
                                        analyze,
                                        "--man=no",
                                        "verify",
                                        service.toString(),
                                        timer.toString()),
                                Map.of()))
                .startsWith("0 ")
                .doesNotContain("nextval-backup");
    }

    @Test
    void onlyACompleteDumpDisplacesOlderOnes() throws Exception {
        Path etc = directory("/etc/nextval");
        TestAuthority authority = new TestAuthority(root, "ca");
        TestAuthority.Issued own = authority.issue("node", "DNS:localhost,IP:127.0.0.1");
        Files.copy(authority.cert(), etc.resolve("ca.crt"));
        Path password = Files.writeString(etc.resolve("password"), "open sesame\n");
        TlsConfig tls = new TlsConfig(TlsConfig.Mode.REQUIRE, own.cert(), own.key(), null);
        NodeConfig config =
                new NodeConfig("n1", root.resolve("n1"), ANY, null, ANY, ANY, Map.of())
                        .with(new SecurityConfig(Auth.SCRAM, "nextval", password, false, tls));
        try (Node node = Node.start(config)) {
            assertThat(node.awaitReady(Duration.ofSeconds(90))).isTrue();
            Manifest job =
                    ManifestTest.spec("kubernetes-backup.yaml", "CronJob", "nextval-backup")
                            .at("jobTemplate.spec.template");
            Map<String, String> ofJob = job.variables("backup");
            String url =
                    Objects.requireNonNull(ofJob.get("NEXTVAL_URL"))
                            .replace("//nextval/", "//" + node.clientAddress() + "/");
            try (Connection connection =
                            DriverManager.getConnection(placed(url), "nextval", "open sesame");
                    Statement statement = connection.createStatement()) {
                statement.execute("CREATE SEQUENCE invoices; SELECT setval('invoices', 17)");
            }

            // The CronJob, after the clock was set back: the new dump is not the last by name.
            Path volume = directory("/var/lib/nextval");
            Files.writeString(volume.resolve(LATER), "");
            ofJob.putAll(Map.of("NEXTVAL_URL", url, "NEXTVAL_BACKUP_KEEP", "1"));
            ofJob.putAll(
                    Map.of("NEXTVAL_BACKUP_KEEP_DAILY", "1", "NEXTVAL_BACKUP_KEEP_MONTHLY", "1"));
            List<String> command = job.command();
            assertThat(run(command, ofJob)).startsWith("0 ").contains("dated in the future");
            assertThat(names(volume)).hasSize(3).endsWith(LATER);
            assertThat(text(volume.resolve(names(volume).get(1))))
                    .isEqualTo(Files.readString(volume.resolve(names(volume).get(0))))
                    .contains("invoices", "START WITH 10000018 ");

            // The unit.
            Path dumps = directory("/var/lib/" + unit("StateDirectory").get(0));
            List<String> before =
                    List.of(
                            "nextval-20190101T000000Z.sql",
                            "nextval-20190102T000000Z.sql",
                            OLD,
                            "nextval-mine.sql");
            for (String name : before) {
                Files.writeString(dumps.resolve(name), "");
            }
            Map<String, String> ofUnit = new HashMap<>();
            unit("Environment")
                    .forEach(each -> ofUnit.put(each.split("=", 2)[0], each.split("=", 2)[1]));
            ofUnit.putAll(Map.of("NEXTVAL_URL", url, "NEXTVAL_BACKUP_MARGIN", "50000"));
            command = List.of(unit("ExecStart").get(0).split(" ", -1));

            ofUnit.put("NEXTVAL_BACKUP_KEEP", "0");
            assertThat(run(command, ofUnit)).startsWith("2 ").contains("NEXTVAL_BACKUP_KEEP");
            ofUnit.put("NEXTVAL_BACKUP_KEEP", "2");
            Files.writeString(password, "wrong\n");
            assertThat(run(command, ofUnit)).startsWith("4 ");
            assertThat(names(dumps)).isEqualTo(before);

            Files.writeString(password, "open sesame\n");
            assertThat(run(command, ofUnit)).startsWith("0 ");
            assertThat(names(dumps)).hasSize(4).startsWith(OLD).endsWith("nextval-mine.sql");
            assertThat(text(dumps.resolve(names(dumps).get(2))))
                    .contains("invoices", "begin 50000 steps", "START WITH 10000018 ");
        }
    }
}
