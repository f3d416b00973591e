package io.nextval.benchmarks.comparison;

import io.nextval.benchmarks.comparison.Crowd.Kind;

import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;

/** Measures the rate against the number of callers, in a JVM of the JDK in {@code JAVA25_HOME}. */
final class ManyCallers {
    private static final int[] CALLERS = {1, 30, 300, 3_000, 10_000, 50_000};
    private static final int MOST = CALLERS[CALLERS.length - 1];

    private ManyCallers() {}

    static void measure(Nextval nextval) throws IOException, InterruptedException, SQLException {
        String other = System.getenv("BENCH_DRIVER");
        if (other != null) {
            run("", "once", nextval.url(), "this driver");
            run(other + File.pathSeparator, "once", nextval.url(), other);
            return;
        }
        String smoke = "" + Boolean.getBoolean("bench.smoke");
        run("", "rates", nextval.url(), System.getProperty("bench.page", ""), smoke);
        run("", "failover", nextval.url(), "" + nextval.pidOfLeader());
    }

    private static void run(String driver, String... arguments)
            throws IOException, InterruptedException {
        String home = Objects.requireNonNull(System.getenv("JAVA25_HOME"), "set JAVA25_HOME");
        List<String> command = Servers.java(ManyCallers.class, List.of(arguments));
        command.set(0, Path.of(home, "bin", "java").toString());
        int classPath = command.indexOf("-cp") + 1;
        command.set(classPath, driver + command.get(classPath));
        if (new ProcessBuilder(command).inheritIO().start().waitFor() != 0) {
            throw new IOException("the measurement of many callers failed: " + arguments[0]);
        }
    }

    public static void main(String[] arguments) throws Exception {
        String url = arguments[1];
        try (Connection connection = DriverManager.getConnection(url)) {
            switch (arguments[0]) {
                case "rates" ->
                        rates(
                                connection,
                                url,
                                new Page(Path.of(arguments[2])),
                                Boolean.parseBoolean(arguments[3]) ? 200 : 2_500);
                case "failover" -> failover(connection, url, Long.parseLong(arguments[2]));
                default -> once(connection, url, arguments[2]);
            }
        }
    }

    private static void rates(Connection connection, String url, Page page, long millis)
            throws Exception {
        String header =
                Arrays.stream(CALLERS)
                        .mapToObj(callers -> Page.format("%,d", callers))
                        .collect(Collectors.joining(" | ", "draw | ", " | share of the best"));
        for (Kind kind : Kind.values()) {
            Crowd.create(connection, kind);
            double unused = rate(url, kind, 300, 0, (kind == Kind.PLAIN ? 5 : 2) * millis);
            double[] rates = new double[CALLERS.length];
            List<String> cells = new ArrayList<>(List.of(kind.title));
            for (int i = 0; i < CALLERS.length; i++) {
                long settle = CALLERS[i] > 3_000 ? millis : millis / 5;
                rates[i] = rate(url, kind, CALLERS[i], settle, millis);
                cells.add(Page.format("%,.0f", rates[i]));
            }
            double least = Math.min(rates[rates.length - 2], rates[rates.length - 1]);
            cells.add(Page.format("%.2f", least / Arrays.stream(rates).max().orElseThrow()));
            page.put("callers", header, cells.toArray(String[]::new));
        }
    }

    private static double rate(String url, Kind kind, int callers, long settleMillis, long millis)
            throws Exception {
        Crowd crowd = new Crowd(url, kind, callers);
        Thread.sleep(settleMillis);
        double rate = crowd.rate(millis);
        crowd.stop();
        return rate;
    }

    /** Fails if a caller gets an error, or is still waiting a minute after the end. */
    private static void failover(Connection connection, String url, long leader) throws Exception {
        Crowd.create(connection, Kind.FORMATTED);
        Crowd crowd = new Crowd(url, Kind.FORMATTED, MOST);
        List<String> rates = new ArrayList<>();
        for (int second = 0; second < 16; second++) {
            if (second == 6) {
                ProcessHandle.of(leader).orElseThrow().destroyForcibly();
                rates.add("(leader killed)");
            }
            rates.add(Page.format("%,.0f", crowd.rate(1_000)));
        }
        System.out.println("formatted numbers in each second: " + String.join("  ", rates));
        crowd.stop();
    }

    /** Does not wait for the callers, which may never return with an earlier driver. */
    private static void once(Connection connection, String url, String driver) throws Exception {
        Crowd.create(connection, Kind.FORMATTED);
        Crowd crowd = new Crowd(url, Kind.FORMATTED, 10_000);
        Thread.sleep(8_000);
        System.out.println(
                Page.format(
                        "%s: %,.0f formatted numbers per second with 10,000 callers",
                        driver, crowd.rate(5_000)));
        Runtime.getRuntime().halt(0);
    }
}
