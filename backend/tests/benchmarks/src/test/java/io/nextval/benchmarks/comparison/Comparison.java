package io.nextval.benchmarks.comparison;

import com.sun.management.OperatingSystemMXBean;

import io.nextval.benchmarks.Calibration;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Measures the sections that its arguments name, or all, and writes their rows into the benchmark
 * page. A section that fails does not stop the others, but makes the exit code 1. So does a
 * disturbed machine.
 */
final class Comparison {
    private static final List<String> SECTIONS =
            List.of(
                    "sequences",
                    "invoices",
                    "accounts",
                    "row",
                    "etcd",
                    "zookeeper",
                    "failover",
                    "callers",
                    "trickle",
                    "features",
                    "ordered",
                    "application");
    private static final List<String> FAILURES = new ArrayList<>();

    private final Page page = new Page(Path.of(System.getProperty("bench.page", "")));
    private final Effort effort = Effort.fromProperties();
    private final Field field = new Field(page, effort);
    private final List<String> selected;
    private final List<Calibration> calibrations = new ArrayList<>();

    /** The versions of the systems of each section that has succeeded. */
    private final Map<String, String> measured = new LinkedHashMap<>();

    /** Measures with the given servers, and returns the versions of the systems. */
    private interface Section {
        String measure(Servers servers) throws Exception;
    }

    private Comparison(List<String> selected) {
        this.selected = selected;
    }

    public static void main(String[] arguments) throws IOException {
        if (!SECTIONS.containsAll(List.of(arguments))) {
            System.err.println("unknown section; choose among " + String.join(", ", SECTIONS));
            System.exit(2);
        }
        Runtime.getRuntime().addShutdownHook(new Thread(Comparison::killServers));
        new Comparison(arguments.length == 0 ? SECTIONS : List.of(arguments)).run();
        System.out.println(FAILURES.isEmpty() ? "all checks passed" : "FAILED: " + FAILURES);
        System.exit(FAILURES.isEmpty() ? 0 : 1);
    }

    static void report(String what, Exception failure) {
        FAILURES.add(what);
        System.err.println(what + " failed:");
        failure.printStackTrace();
    }

    private static void killServers() {
        ProcessHandle.current().children().forEach(ProcessHandle::destroyForcibly);
    }

    private void run() throws IOException {
        describeMachine();
        calibrate();
        if (!Collections.disjoint(selected, List.of("sequences", "invoices", "accounts"))) {
            try (Servers servers = new Servers()) {
                onOneCluster(new Nextval(servers, "nextval"));
            } catch (Exception e) {
                report("Nextval", e);
            }
            calibrate();
        }
        alone("row", unused -> counterRows());
        alone("etcd", servers -> new Stores(servers, field).etcd());
        alone("zookeeper", servers -> new Stores(servers, field).zooKeeper());

        alone(
                "callers",
                servers -> {
                    Nextval nextval = new Nextval(servers, "callers");
                    String version = nextval.describe();
                    ManyCallers.measure(nextval);
                    return version;
                });
        alone("failover", servers -> new Failover().measure(servers, page, effort));
        alone("trickle", servers -> Trickle.measure(servers, page, effort));
        alone("features", servers -> new Features(servers, page, effort).measure());
        alone("ordered", servers -> new Ordered(servers, page, effort).measure());
        // This one is last, because CosId's threads keep trying to reach their database.
        alone(
                "application",
                servers -> {
                    try (Applications applications = new Applications()) {
                        return applications.measure(servers, page, effort);
                    }
                });
        describeRun();
    }

    /** Runs a section with servers of its own, and measures the machine after they have stopped. */
    private void alone(String name, Section section) throws IOException {
        if (selected.contains(name)) {
            section(name, section);
            calibrate();
        }
    }

    private void calibrate() throws IOException {
        Calibration sample = Calibration.measure(Servers.directory(""));
        calibrations.add(sample);
        System.out.println("fsync, round trip and computation: " + sample.cells());
    }

    /** Writes the first and the last calibration, and marks the sections of a disturbed run. */
    private void describeRun() throws IOException {
        String state = Calibration.judge(calibrations);
        for (Map.Entry<String, String> section : measured.entrySet()) {
            page.put(
                    "runs",
                    "section | machine | systems",
                    "`" + section.getKey() + "`",
                    state,
                    section.getValue());
        }
        String header = "calibration | fsync | round trip | computation";
        List<String> first = calibrations.get(0).cells();
        List<String> last = calibrations.get(calibrations.size() - 1).cells();
        page.put("calibration", header, "before the run", first.get(0), first.get(1), first.get(2));
        page.put("calibration", header, "after the run", last.get(0), last.get(1), last.get(2));
        if (!state.equals(Calibration.UNDISTURBED)) {
            FAILURES.add("the run was " + state);
        }
    }

    /** Runs the sections that share one warm cluster. */
    private void onOneCluster(Nextval nextval) throws SQLException {
        try (Target plain = nextval.nextval();
                Target keyed = nextval.numberFor()) {
            Field.Row plainRow = Field.Row.of(plain);
            Field.Row keyedRow = Field.Row.of(keyed);
            Case.warmUp(plainRow.cases(), effort.warmUp(24));
            Case.warmUp(keyedRow.cases(), effort.warmUp(15));
            section(
                    "sequences",
                    servers -> {
                        try (Postgres postgres = new Postgres();
                                Target sequences = sequencesOf(postgres)) {
                            String valkey =
                                    new Stores(servers, field)
                                            .valkey(plainRow, keyedRow, Field.Row.of(sequences));
                            return nextval.describe() + ", " + postgres.describe() + ", " + valkey;
                        }
                    });
        }
        section(
                "invoices",
                unused -> {
                    try (Postgres postgres = new Postgres()) {
                        postgres.startWithStandby("invoices");
                        new Invoices(nextval, postgres).measure(page, effort);
                        return nextval.describe() + ", " + postgres.describe();
                    }
                });
        section(
                "accounts",
                unused -> {
                    Batches.measure(nextval, page, effort);
                    return nextval.describe();
                });
    }

    /** If PostgreSQL does not start, its target fails, and Nextval is measured without it. */
    private static Target sequencesOf(Postgres postgres) {
        try {
            return postgres.sequences();
        } catch (IOException | SQLException | RuntimeException e) {
            return new Target(
                    Postgres.SEQUENCES,
                    false,
                    () -> {
                        throw e;
                    });
        }
    }

    private String counterRows() throws Exception {
        try (Postgres postgres = new Postgres()) {
            postgres.startWithStandby("row");
            field.measureAlone(postgres.counterRows(), 4);
            return postgres.describe();
        }
    }

    private void section(String name, Section section) {
        if (!selected.contains(name)) {
            return;
        }
        Instant start = Instant.now();
        try (Servers servers = new Servers()) {
            measured.put(name, section.measure(servers));
        } catch (Exception e) {
            report(name, e);
        }
        System.out.println(
                name + " took " + Duration.between(start, Instant.now()).toSeconds() + " s");
    }

    private void describeMachine() throws IOException {
        OperatingSystemMXBean system =
                ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
        String model =
                Files.readAllLines(Path.of("/proc/cpuinfo")).stream()
                        .filter(line -> line.startsWith("model name"))
                        .map(line -> line.substring(line.indexOf(':') + 1).strip())
                        .findFirst()
                        .orElse(system.getArch());
        String header = "machine | description";
        page.put(
                "machine",
                header,
                "processor",
                system.getAvailableProcessors() + " cores, " + model);
        double gibibytes = system.getTotalMemorySize() / (double) (1 << 30);
        page.put("machine", header, "memory", Page.format("%.0f GiB", gibibytes));
        page.put(
                "machine", header, "file system", Files.getFileStore(Servers.directory("")).type());
        String software = system.getName() + " " + system.getVersion().replaceAll("-.*", "");
        page.put(
                "machine",
                header,
                "software",
                software + ", JDK " + System.getProperty("java.version"));
    }
}
