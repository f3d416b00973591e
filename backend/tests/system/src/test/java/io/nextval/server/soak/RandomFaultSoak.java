package io.nextval.server.soak;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.server.soak.faults.FaultKind;
import io.nextval.server.soak.testbed.Equipment;
import io.nextval.server.soak.testbed.Scale;
import io.nextval.server.soak.testbed.Testbed;
import io.nextval.testkit.Clusters;
import io.nextval.testkit.Seed;
import io.nextval.testkit.history.Report;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Clusters of 3, 5 and 1 nodes keep every guarantee under a seeded random schedule of faults. */
class RandomFaultSoak {
    /** A longer run has more rounds, each with a new cluster. */
    private static final Duration CYCLE_MAX = Duration.ofMinutes(15);

    /** A shorter run has the heavy faults only on request. */
    static final Duration HEAVY_RUN_MIN = Duration.ofMinutes(5);

    private static final Situation STALE_LEADER = new Situation(List.of(FaultKind.STALE_LEADER));

    @RegisterExtension final Clusters clusters = new Clusters();

    /** Every wait of the harness has a limit of its own; the run's length is the user's choice. */
    @Test
    void theGuaranteesHold() throws IOException, SQLException {
        long seed = Seed.next("random faults");
        Scale scale = Scale.current();
        Duration time =
                Duration.ofSeconds(
                        (long)
                                (60
                                        * Double.parseDouble(
                                                System.getProperty("faults.minutes", "5"))));
        System.out.println("repeat with -Dnextval.seed=" + seed + settings(scale));
        Equipment equipment = Equipment.detect(clusters.newDirectory());

        List<Situation> named = new ArrayList<>(situations("faults.situations"));
        situations("faults.kinds").stream()
                .filter(each -> !always().containsAll(each.faults()))
                .forEach(named::add);
        if (opensWithAStaleLeader()) {
            named.add(STALE_LEADER);
        }
        SoakReport report =
                new SoakReport(
                        seed, scale, equipment, always(), named, run(seed, scale, time, equipment));

        Path page =
                Files.createDirectories(Path.of("target", "faults"))
                        .resolve("seed-" + seed + ".html");
        Files.writeString(page, ReportPage.of(report));
        System.out.println(report + "report: " + page.toAbsolutePath());
        assertThat(report.verdict()).as("%s", report).isEqualTo(Report.Verdict.HELD);
    }

    /** The options that repeat this run's schedule on any machine, each after a space. */
    private static String settings(Scale scale) {
        return System.getProperties().stringPropertyNames().stream()
                .filter(name -> name.startsWith("faults.") && !name.equals("faults.cores"))
                .sorted()
                .map(name -> " -D" + name + "=" + System.getProperty(name))
                .collect(Collectors.joining("", " -Dfaults.cores=" + scale.cores(), ""));
    }

    private List<Round> run(long seed, Scale scale, Duration time, Equipment equipment)
            throws SQLException {
        List<FaultKind> kinds =
                kinds(time).stream()
                        .filter(kind -> equipment.includes(kind.needs()))
                        .filter(kind -> always().stream().allMatch(kind::combinesWith))
                        .toList();
        List<Integer> sizes = sizes();
        List<Situation> situations = situations("faults.situations");
        sizes.forEach(size -> Situation.requireDealable(situations, size, scale));
        long cycles = 1 + time.minusNanos(1).dividedBy(CYCLE_MAX);
        int shares = sizes.stream().mapToInt(RandomFaultSoak::share).sum();
        SplittableRandom seeds = new SplittableRandom(seed);
        List<Round> rounds = new ArrayList<>();
        for (int i = 0; i < cycles * sizes.size(); i++) {
            int size = sizes.get(i % sizes.size());
            Duration part = time.multipliedBy(share(size)).dividedBy(shares * cycles);
            Deck deck = new Deck(kinds, size, scale, seeds.nextLong());
            boolean opens = i == 0 && opensWithAStaleLeader();
            Consumer<Schedule> episodes =
                    all -> {
                        if (opens) {
                            all.runUntilFired(STALE_LEADER);
                        }
                        if (situations.isEmpty()) {
                            all.runFor(part);
                        } else {
                            all.runEach(situations);
                        }
                    };
            try (Testbed bed = new Testbed(clusters, size, equipment)) {
                System.out.println("cluster of " + size + " in " + bed.directory());
                rounds.add(
                        Round.run(
                                bed, deck, always(), episodes, seed, new Random(seeds.nextLong())));
            }
            if (rounds.get(i).report().verdict() != Report.Verdict.HELD) {
                break;
            }
        }
        return rounds;
    }

    private static List<Integer> sizes() {
        return setting("faults.nodes", "3,5,1").stream().map(Integer::valueOf).toList();
    }

    /** Other faults rarely show a missing term check, so even the shortest run has this one. */
    private static boolean opensWithAStaleLeader() {
        return situations("faults.kinds").isEmpty()
                && situations("faults.situations").isEmpty()
                && sizes().get(0) >= FaultKind.STALE_LEADER.nodesMin();
    }

    /** Few faults apply to a single node. */
    private static int share(int size) {
        return size == 1 ? 1 : 4;
    }

    /** The heavy faults come twice, because they do not apply to every cluster. */
    private static List<FaultKind> kinds(Duration time) {
        List<String> names = setting("faults.kinds", "");
        boolean guards = Boolean.getBoolean("faults.guards");
        return names.isEmpty()
                ? Stream.of(FaultKind.values())
                        .filter(kind -> guards || !kind.triggersAGuard())
                        .filter(kind -> !kind.isHeavy() || time.compareTo(HEAVY_RUN_MIN) >= 0)
                        .flatMap(kind -> kind.isHeavy() ? Stream.of(kind, kind) : Stream.of(kind))
                        .toList()
                : names.stream()
                        .map(name -> FaultKind.valueOf(name.toUpperCase(Locale.ROOT)))
                        .toList();
    }

    private static List<Situation> situations(String property) {
        return Situation.parseAll(System.getProperty(property, ""));
    }

    private static List<FaultKind> always() {
        String moves = System.getProperty("faults.moves", "sometimes");
        assertThat(moves).as("-Dfaults.moves").isIn("sometimes", "always");
        return moves.equals("always") ? List.of(FaultKind.MOVE_SLOTS, FaultKind.RENAME) : List.of();
    }

    private static List<String> setting(String name, String otherwise) {
        return Stream.of(System.getProperty(name, otherwise).split(",", -1))
                .map(String::strip)
                .filter(item -> !item.isEmpty())
                .toList();
    }
}
