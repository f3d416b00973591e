package io.nextval.examples.columndefault;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Compares inserts through the reserve with inserts into a serial column. The two take turns, in
 * alternating order, and each turn fits into a reserve of the default limit.
 */
@Timeout(1200)
final class ColumnDefaultBench {
    private static final int ROUNDS = 15;
    private static final int WRITERS = 8;
    private static final int RESERVE_MAX = 100_000;
    private static final Pattern RATE =
            Pattern.compile("tps = ([\\d.]+) \\((?:without initial|excluding) connection");

    @RegisterExtension final Deployments deployments = new Deployments();

    @Test
    void measures(@TempDir Path directory) throws Exception {
        Version version = Version.valueOf(System.getProperty("postgres.version", "NEWEST"));
        Deployment deployment = deployments.start(version, directory, 1);
        Database shop = deployment.shop(deployment.startServer(""), "shop");
        shop.execute(
                "ALTER TABLE orders ADD PRIMARY KEY (id);"
                        + " CREATE TABLE serials (id bigserial PRIMARY KEY, item text)");
        System.out.println("PostgreSQL " + shop.text("SHOW server_version"));
        compare(shop, directory, 1, 1000);
        compare(shop, directory, 100, 120);
    }

    private static void compare(Database shop, Path directory, int rows, int statements)
            throws Exception {
        List<Double> serial = new ArrayList<>();
        List<Double> ratios = new ArrayList<>();
        for (int round = 0; round < ROUNDS; round++) {
            shop.execute("TRUNCATE orders, serials");
            shop.execute("CALL id_reserve.prefetch('order_ids', " + RESERVE_MAX + ")");
            boolean serialFirst = round % 2 == 0;
            double first = rate(shop, directory, serialFirst, rows, statements);
            double second = rate(shop, directory, !serialFirst, rows, statements);
            assertThat(shop.idsLeft()).as("ids left after a turn").isPositive();
            serial.add(serialFirst ? first : second);
            ratios.add(serialFirst ? second / first : first / second);
        }
        serial.sort(null);
        ratios.sort(null);
        System.out.printf(
                "%d rows a statement: %.2f of the serial column's %.0f rows a second (quartiles %.2f to %.2f), load %.1f%n",
                rows,
                ratios.get(ROUNDS / 2),
                serial.get(ROUNDS / 2),
                ratios.get(ROUNDS / 4),
                ratios.get(3 * ROUNDS / 4),
                ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage());
    }

    private static double rate(
            Database shop, Path directory, boolean serial, int rows, int statements)
            throws Exception {
        String source =
                rows == 1 ? "VALUES ('tea')" : "SELECT 'tea' FROM generate_series(1, " + rows + ")";
        Files.writeString(
                directory.resolve("insert.sql"),
                "INSERT INTO " + (serial ? "serials" : "orders") + " (item) " + source);
        String command = "pgbench -n -M prepared -f insert.sql -c %d -t %d shop";
        String report = shop.server().run(command.formatted(WRITERS, statements));
        Matcher rate = RATE.matcher(report);
        assertThat(rate.find()).as(report).isTrue();
        return Double.parseDouble(rate.group(1)) * rows;
    }
}
