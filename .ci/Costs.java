import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

import javax.xml.parsers.DocumentBuilderFactory;

/**
 * Prints what each test class has cost, longest first. Run from the repository's root:
 *
 * <pre>
 *   java .ci/Costs.java [BUDGET]    the paths of XML reports and of files in target/costs on standard input
 * </pre>
 *
 * Exits with 1 if the tests have started more node processes than the file BUDGET allows. It also
 * writes target/durations: .ci/durations with the times of this run.
 */
final class Costs {
    /** The order of shorter classes makes no difference to the queue. */
    private static final int LISTED_SECONDS_MIN = 3;

    private record Cost(double seconds, int starts, double nodeSeconds, double ownSeconds) {
        Cost plus(Cost other) {
            return new Cost(
                    seconds + other.seconds,
                    starts + other.starts,
                    nodeSeconds + other.nodeSeconds,
                    ownSeconds + other.ownSeconds);
        }
    }

    /** By the module and the class, with a space between them. */
    private static final Map<String, Cost> COSTS = new TreeMap<>();

    /** The same for the time in the queue alone. */
    private static final Map<String, Double> QUEUED = new TreeMap<>();

    public static void main(String[] args) throws Exception {
        BufferedReader in =
                new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String file : in.lines().toList()) {
            read(file);
        }
        System.out.println("elapsed s  node starts  node CPU s  test JVM CPU s  module and class");
        COSTS.entrySet().stream()
                .sorted(Comparator.comparing(entry -> -entry.getValue().seconds))
                .forEach(entry -> print(entry.getValue(), entry.getKey()));
        Cost total = COSTS.values().stream().reduce(new Cost(0, 0, 0, 0), Cost::plus);
        print(total, "total of " + COSTS.size() + " classes");
        writeDurations();
        if (args.length > 0) {
            checkBudget(Path.of(args[0]), total.starts);
        }
    }

    private static void read(String file) throws Exception {
        String module = file.replaceFirst("^\\./", "").replaceFirst("/target/.*", "");
        if (file.endsWith(".xml")) {
            var suite =
                    DocumentBuilderFactory.newInstance()
                            .newDocumentBuilder()
                            .parse(Path.of(file).toFile())
                            .getDocumentElement();
            String key = module + " " + suite.getAttribute("name");
            double seconds = Double.parseDouble(suite.getAttribute("time"));
            COSTS.merge(key, new Cost(seconds, 0, 0, 0), Cost::plus);
            if (file.contains("/queue-reports/")) {
                QUEUED.merge(key, seconds, Double::sum);
            }
        } else {
            String[] fields = Files.readString(Path.of(file)).strip().split(" ", -1);
            Cost cost =
                    new Cost(
                            0,
                            Integer.parseInt(fields[1]),
                            Long.parseLong(fields[2]) / 1e3,
                            Long.parseLong(fields[3]) / 1e3);
            COSTS.merge(module + " " + fields[0], cost, Cost::plus);
        }
    }

    private static void print(Cost cost, String name) {
        System.out.printf(
                Locale.ROOT,
                "%9.1f %12d %11.1f %15.1f  %s%n",
                cost.seconds,
                cost.starts,
                cost.nodeSeconds,
                cost.ownSeconds,
                name.replace(" io.nextval.", " "));
    }

    private static void writeDurations() throws IOException {
        for (String line : Files.readAllLines(Path.of(".ci", "durations"))) {
            if (!line.startsWith("#")) { // keeps the classes of the other parts
                String[] fields = line.split(" ", 2);
                QUEUED.putIfAbsent(fields[1], Double.valueOf(fields[0]));
            }
        }
        List<String> lines = new ArrayList<>();
        lines.add(
                "# SECONDS MODULE CLASS: orders the jobs of .ci/queue. To refresh it, copy target/durations after .ci/run.");
        QUEUED.forEach(
                (key, seconds) -> {
                    if (seconds >= LISTED_SECONDS_MIN) {
                        lines.add(Math.round(seconds) + " " + key);
                    }
                });
        Files.write(Files.createDirectories(Path.of("target")).resolve("durations"), lines);
    }

    private static void checkBudget(Path file, int starts) throws IOException {
        int budget = Integer.parseInt(Files.readString(file).replaceAll("(?m)^#.*", "").strip());
        System.out.println(starts + " starts of node processes; " + file + " allows " + budget);
        if (starts > budget) {
            System.out.println(
                    "Lease clusters from the pool, or use nodes in the test's JVM: see docs/internals/tests.md.");
            System.exit(1);
        }
    }
}
