package io.nextval.server.soak.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.server.soak.testbed.Patience;
import io.nextval.server.soak.testbed.Testbed;
import io.nextval.testkit.FaultyMachine;
import io.nextval.testkit.FaultyMachine.Disk;
import io.nextval.testkit.NodeProcess;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/** Faults of a node's disk, power supply and clock. */
final class MachineFaults {
    private static final int EXIT_DATA = 3;
    private static final Duration EXIT_LIMIT = Duration.ofSeconds(15);

    /** Longer than the retention of request ids, of keys, and of everything else. */
    private static final List<Duration> JUMPS =
            List.of(
                    Duration.ofSeconds(5),
                    Duration.ofHours(1),
                    Duration.ofDays(40),
                    Duration.ofDays(4000));

    private MachineFaults() {}

    /** A disk that is slow or hangs. The node keeps running. */
    static Optional<Injection> stallDisk(Testbed bed, Disk state, Random random) {
        List<NodeProcess> victims = bed.victims().claim(Integer.MAX_VALUE, random);
        if (victims.isEmpty()) {
            return Optional.empty();
        }
        long before = diskHits(bed, victims);
        victims.forEach(node -> bed.machine(node).disk(state));
        return Injection.of(
                victims,
                () -> {
                    victims.forEach(node -> bed.machine(node).disk(Disk.HEALTHY));
                    bed.victims().release(victims);
                },
                () -> Injection.counted(diskHits(bed, victims) - before, "fsyncs stalled"));
    }

    /** A disk that returns errors. A node whose log is hit stops, and is started again. */
    static Optional<Injection> breakDisk(Testbed bed, Disk state, Random random) {
        List<NodeProcess> victims = bed.victims().claim(Integer.MAX_VALUE, random);
        if (victims.isEmpty()) {
            return Optional.empty();
        }
        Map<NodeProcess, Long> before = new HashMap<>();
        for (NodeProcess node : victims) {
            before.put(node, bed.machine(node).diskHits());
            bed.machine(node).disk(state);
        }
        long beforeAll = before.values().stream().mapToLong(Long::longValue).sum();
        return Injection.of(
                victims,
                () -> {
                    victims.forEach(node -> bed.machine(node).disk(Disk.HEALTHY));
                    before.forEach(
                            (node, hits) ->
                                    restartIfStopped(
                                            bed, node, bed.machine(node).diskHits() > hits));
                },
                () -> {
                    ProcessFaults.awaitBack(bed, victims);
                    return Injection.counted(diskHits(bed, victims) - beforeAll, "calls failed");
                });
    }

    private static void restartIfStopped(Testbed bed, NodeProcess node, boolean hit) {
        if (hit && Patience.within(EXIT_LIMIT, () -> !node.alive())) {
            assertThat(node.awaitExit(EXIT_LIMIT))
                    .as("exit code of %s after a disk error", node.id())
                    .isEqualTo(EXIT_DATA);
            bed.start(node);
        }
    }

    private static long diskHits(Testbed bed, List<NodeProcess> nodes) {
        return nodes.stream().mapToLong(node -> bed.machine(node).diskHits()).sum();
    }

    static Optional<Injection> cutPowerOfSome(Testbed bed, Random random) {
        int size = bed.cluster().nodes().size();
        return size < 2 ? Optional.empty() : cutPower(bed, bed.victims().claim(size - 1, random));
    }

    static Optional<Injection> cutPowerOfAll(Testbed bed) {
        List<NodeProcess> all = bed.cluster().nodes();
        return bed.victims().unclaimed().equals(all)
                ? cutPower(bed, bed.victims().claim(all))
                : Optional.empty();
    }

    private static Optional<Injection> cutPower(Testbed bed, List<NodeProcess> victims) {
        if (victims.isEmpty()) {
            return Optional.empty();
        }
        victims.forEach(NodeProcess::pause);
        victims.forEach(node -> bed.disk(node).cutPower());
        bed.cluster().killTogether(victims);
        AtomicLong lossy = new AtomicLong();
        return Injection.of(
                victims,
                () -> {
                    for (NodeProcess node : victims) {
                        lossy.addAndGet(bed.disk(node).restorePower() ? 1 : 0);
                        bed.start(node);
                    }
                },
                () -> {
                    ProcessFaults.awaitBack(bed, victims);
                    return Injection.counted(lossy.get(), "disks lost unsynced data");
                });
    }

    /** Nodes with a wrong clock still count as healthy. The repair sets the clock back. */
    static Optional<Injection> jumpClocks(Testbed bed, Random random) {
        List<NodeProcess> nodes = new ArrayList<>(bed.cluster().nodes());
        Collections.shuffle(nodes, random);
        List<NodeProcess> victims = nodes.subList(0, 1 + random.nextInt(nodes.size()));
        List<FaultyMachine> machines = victims.stream().map(bed::machine).toList();
        LongSupplier hits = () -> machines.stream().mapToLong(FaultyMachine::clockHits).sum();
        long before = hits.getAsLong();
        for (NodeProcess victim : victims) {
            Duration jump = JUMPS.get(random.nextInt(JUMPS.size()));
            bed.setClock(victim, random.nextBoolean() ? jump : jump.negated());
        }
        return Injection.of(
                victims,
                () -> victims.forEach(victim -> bed.setClock(victim, Duration.ZERO)),
                () -> Injection.counted(hits.getAsLong() - before, "wrong times read"));
    }
}
