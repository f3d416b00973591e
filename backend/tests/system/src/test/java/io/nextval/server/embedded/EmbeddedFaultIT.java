package io.nextval.server.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.testkit.ClientProcess;
import io.nextval.testkit.SourceTree;
import io.nextval.testkit.Sql;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * A program with an embedded node exits when its main method returns, and the node writes nothing
 * to its log.
 */
@Timeout(180)
@Tag("thorough")
@Tag("nightly")
class EmbeddedFaultIT {
    @TempDir Path directory;

    /** Draws a number; arguments: URL, whether to close the connection. */
    static final class Program {
        public static void main(String[] arguments) throws SQLException {
            System.setProperty(
                    "logback.configurationFile", "io/nextval/server/embedded/application-log.xml");
            Connection connection = DriverManager.getConnection(arguments[0]);
            try (Statement statement = connection.createStatement()) {
                statement.execute("CREATE SEQUENCE orders");
                try (ResultSet rows = statement.executeQuery("SELECT nextval('orders')")) {
                    rows.next();
                    System.out.println("got " + rows.getLong(1));
                }
            }
            if (Boolean.parseBoolean(arguments[1])) {
                connection.close();
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"mem, true", "mem, false", "embedded, true", "embedded, false"})
    void aProgramEndsWithItsMainMethodAndLogsNothing(String kind, boolean closes) {
        String url = "jdbc:nextval:" + kind + ":" + (kind.equals("mem") ? "x" : directory);
        ConcurrentLinkedQueue<String> lines = new ConcurrentLinkedQueue<>();
        List<String> arguments = List.of(url, Boolean.toString(closes));
        try (ClientProcess program =
                new ClientProcess(Program.class.getName(), arguments, lines::add)) {
            assertThat(program.end()).isZero();
        }
        assertThat(lines).containsExactly("got 1");
    }

    /** Prints five numbers of an ordered sequence, and exits with its node running. */
    static final class OrderedProgram {
        public static void main(String[] arguments) throws SQLException {
            System.setProperty(
                    "logback.configurationFile", "io/nextval/server/embedded/application-log.xml");
            Sql.execute(arguments[0], "CREATE SEQUENCE IF NOT EXISTS ids CACHE 1000 ORDER");
            for (int i = 0; i < 5; i++) {
                System.out.println(Sql.next(arguments[0], "ids"));
            }
        }
    }

    @Test
    void theEndOfAProgramLeavesNoGapInAnOrderedSequence() {
        ConcurrentLinkedQueue<String> lines = new ConcurrentLinkedQueue<>();
        List<String> arguments = List.of("jdbc:nextval:embedded:" + directory);
        for (int run = 0; run < 2; run++) {
            try (ClientProcess program =
                    new ClientProcess(OrderedProgram.class.getName(), arguments, lines::add)) {
                assertThat(program.end()).isZero();
            }
        }
        assertThat(String.join(" ", lines)).isEqualTo("1 2 3 4 5 6 7 8 9 10");
    }

    /** Starts a node, then throws from its main method. */
    static final class FailingProgram {
        public static void main(String[] arguments) throws SQLException {
            Thread.setDefaultUncaughtExceptionHandler(
                    (thread, e) -> System.out.println("handled " + e.getMessage()));
            Program.main(arguments);
            throw new IllegalStateException("a bug");
        }
    }

    @Test
    void theApplicationKeepsItsHandlerOfUncaughtExceptions() {
        ConcurrentLinkedQueue<String> lines = new ConcurrentLinkedQueue<>();
        List<String> arguments = List.of("jdbc:nextval:mem:x", "true");
        try (ClientProcess program =
                new ClientProcess(FailingProgram.class.getName(), arguments, lines::add)) {
            assertThat(program.end()).isOne();
        }
        assertThat(lines).containsExactly("got 1", "handled a bug");
    }

    /** Java 24 and newer warn when a library uses {@code sun.misc.Unsafe}. */
    @Test
    void theDocumentedOptionLeavesNoWarningOfTheJvm() throws IOException, InterruptedException {
        String option = "--sun-misc-unsafe-memory-access=allow";
        assertThat(SourceTree.DOCS.resolve("develop/testing.md"))
                .content(StandardCharsets.UTF_8)
                .contains(option);
        Path output = directory.resolve("output");
        Process program =
                new ProcessBuilder(
                                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                                "-XX:TieredStopAtLevel=1",
                                "-XX:+IgnoreUnrecognizedVMOptions",
                                option,
                                "-cp",
                                System.getProperty("java.class.path"),
                                Program.class.getName(),
                                "jdbc:nextval:mem:x",
                                "true")
                        .redirectErrorStream(true)
                        .redirectOutput(output.toFile())
                        .start();
        try {
            assertThat(program.waitFor()).isZero();
        } finally {
            program.destroyForcibly();
        }
        assertThat(Files.readAllLines(output)).containsExactly("got 1");
    }
}
