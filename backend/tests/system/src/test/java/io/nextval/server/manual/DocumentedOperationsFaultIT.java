package io.nextval.server.manual;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nextval.testkit.FreePorts;
import io.nextval.testkit.Installation;

import org.awaitility.core.ConditionTimeoutException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Runs the blocks of {@link OperatingPage}, from the first installation to the last upgrade, on
 * machines that are directories here. A client draws from one sequence throughout, and must see no
 * gap.
 */
@Timeout(1800)
@Tag("thorough")
@EnabledOnOs(value = OS.LINUX, disabledReason = "others have no 127.0.0.2")
@Tag("nightly")
final class DocumentedOperationsFaultIT {
    private static final String VERSION = "nextval-0.10.0";
    private static final long DUMP_MARGIN = 10_000_000;

    /** Fails a health check early, before it starts a JVM next to nodes that are still starting. */
    private static final String READY = "curl -fsS http://127.0.0.1:7652/health/ready\n";

    private static final Duration PATIENCE = Duration.ofMinutes(5);

    @TempDir private Path directory = Path.of("");
    private final List<OperatedMachine> machines = new ArrayList<>();
    private OperatingPage page;
    private long drawn;

    @BeforeEach
    void prepare() throws Exception {
        page = OperatingPage.read("run");
        Path archive = directory.resolve(VERSION + ".tar.gz");
        List<Integer> ports = FreePorts.next(3);
        try (Installation distribution = Installation.create(directory.resolve(VERSION))) {
            assertThat(distribution.conf("nextval.service")).exists();
            shell("tar -czf " + archive + " " + VERSION);
        }
        for (int number = 1; number <= 5; number++) {
            machines.add(OperatedMachine.create(number, directory, archive, ports));
        }
        String hosts = "IP:127.0.0.1,IP:127.0.0.2,IP:127.0.0.3,IP:127.0.0.4";
        shell(page.block("certificates").replace("DNS:db1,DNS:db2,DNS:db3", hosts));
    }

    @AfterEach
    void end() throws IOException {
        for (OperatedMachine machine : machines) {
            machine.close();
        }
    }

    private void shell(String command) throws IOException, InterruptedException {
        Path output = directory.resolve("output");
        int code =
                new ProcessBuilder("sh", "-e", "-c", command)
                        .directory(directory.toFile())
                        .redirectErrorStream(true)
                        .redirectOutput(output.toFile())
                        .start()
                        .waitFor();
        assertThat(code).as("%s\n%s", command, Files.readString(output)).isZero();
    }

    private OperatedMachine db(int number) {
        return machines.get(number - 1);
    }

    /** Follows the section "Install", up to the start of the node. */
    private void install(int number) throws Exception {
        OperatedMachine machine = db(number);
        machine.run(page.block("install"));
        for (String file : List.of("node.pem", "node.key", "ca.pem", "password")) {
            Files.copy(directory.resolve(file), machine.file("/etc/nextval/" + file));
        }
        String settings =
                page.block("settings")
                        .replace("id = n1", "id = n" + number)
                        .replace("raft = db1", "raft = db" + number)
                        .replace("advertise = db1", "advertise = db" + number);
        Files.writeString(
                machine.file("/etc/nextval/nextval.properties"), machine.translate(settings));
    }

    private String client(String block) {
        return page.block("client") + page.block(block);
    }

    /** Draws the next number through any node, and retries until one accepts the login. */
    private void draw() throws Exception {
        String sql =
                """
                code=4
                while [ $code = 4 ]; do
                    code=0
                    nextval sql --format=csv -c "SELECT nextval('orders') AS n" || code=$?
                done
                exit $code
                """;
        assertThat(db(1).run(page.block("client") + sql)).endsWith("n\n" + ++drawn + "\n");
    }

    /** Waits until a node and its view of the cluster are healthy; returns the command output. */
    private String awaitWell(int number) throws IOException {
        try {
            await().atMost(PATIENCE)
                    .pollInterval(Duration.ofMillis(500)) // each look is a process
                    .until(() -> db(number).succeeds(READY + client("look")));
            return db(number).output();
        } catch (ConditionTimeoutException e) {
            StringBuilder report = new StringBuilder("db" + number + " is unhealthy\n");
            for (OperatedMachine machine : machines) {
                report.append(machine.report());
            }
            throw new AssertionError(report.toString(), e);
        }
    }

    @Test
    void eachCommandDoesWhatItsSectionSays() throws Exception {
        for (int number = 1; number <= 3; number++) {
            install(number);
            db(number).run(page.block("start"));
        }
        awaitWell(1);
        db(1).run(page.block("client") + "nextval sql -c 'CREATE SEQUENCE orders'");
        draw();

        db(1).run(page.block("log"));
        awaitWell(1);
        draw();

        install(4);
        db(1).run(client("announce"));
        db(4).run(page.block("join"));
        assertThat(awaitWell(4)).contains("n4");
        draw();

        db(1).run(client("remove"));
        await().atMost(PATIENCE).until(() -> db(4).exit().equals("0"));
        awaitWell(1);
        draw();

        db(2).kill();
        db(1).run(client("replace"));
        db(2).run(page.block("rejoin"));
        awaitWell(2);
        draw();

        shell(page.block("host").replaceAll("DNS:db(\\d)", "IP:127.0.0.$1"));
        Files.write(
                db(3).file("/etc/nextval/node.pem"),
                Files.readAllBytes(directory.resolve("node.pem")));
        db(3).run(page.block("move"));
        assertThat(awaitWell(1)).contains("127.0.0.5");
        draw();

        db(1).run(client("dump"));
        long dumped = drawn;
        db(1).run(client("restore"));
        draw(); // The cluster has kept the sequence since the dump, so it skips nothing.
        db(1).run(page.block("client") + "nextval sql -c 'DROP SEQUENCE orders'\n");
        db(1).run(client("restore"));
        drawn = dumped + DUMP_MARGIN;
        for (int number = 1; number <= 3; number++) {
            db(number).run(client("upgrade"));
            draw();
        }
        page.assertAllWereRun();
    }
}
