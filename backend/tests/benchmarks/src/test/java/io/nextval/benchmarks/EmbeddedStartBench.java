package io.nextval.benchmarks;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;

/** How long a program waits for the first number of a node in its own, fresh JVM. */
@Timeout(600)
final class EmbeddedStartBench {
    private static final int STARTS = 11;

    /** Prints the milliseconds from the begin of its main method to the number. */
    static final class Program {
        public static void main(String[] arguments) throws SQLException {
            long begin = System.nanoTime();
            try (Connection connection = DriverManager.getConnection("jdbc:nextval:mem:x");
                    Statement statement = connection.createStatement()) {
                statement.execute("CREATE SEQUENCE orders");
                try (ResultSet row = statement.executeQuery("SELECT nextval('orders')")) {
                    row.next();
                    long value = row.getLong(1);
                    System.out.println((System.nanoTime() - begin) / 1_000_000 * value);
                }
            }
        }
    }

    @Test
    void millisecondsToTheFirstNumber() throws IOException, InterruptedException {
        List<Long> times = new ArrayList<>();
        for (int i = 0; i < STARTS; i++) {
            times.add(start());
        }
        times.sort(null);
        System.out.println("| starts | fastest | median | slowest |");
        System.out.println("|---|---|---|---|");
        System.out.printf(
                "| %d | %d ms | %d ms | %d ms |%n",
                STARTS, times.get(0), times.get(STARTS / 2), times.get(STARTS - 1));
    }

    /** With the jars of the distribution, and none of those that this measurement needs. */
    private static long start() throws IOException, InterruptedException {
        Path jars = Path.of(System.getProperty("nextval.distribution"), "lib", "*");
        Path classes =
                Path.of(
                        EmbeddedStartBench.class
                                .getProtectionDomain()
                                .getCodeSource()
                                .getLocation()
                                .getPath());
        Process process =
                new ProcessBuilder(
                                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                                "-cp",
                                jars + File.pathSeparator + classes,
                                Program.class.getName())
                        .redirectError(ProcessBuilder.Redirect.DISCARD)
                        .start();
        String printed =
                new String(process.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
        assertThat(process.waitFor()).isZero();
        return printed.lines()
                .filter(line -> line.matches("\\d+"))
                .map(Long::valueOf)
                .findFirst()
                .orElseThrow();
    }
}
