package io.nextval.server.soak.schedules;

import io.nextval.server.consensus.raft.LogEnd;
import io.nextval.server.soak.schedules.LocalNode.Directory;
import io.nextval.server.soak.testbed.Patience;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;

/**
 * Starts a node of a schedule from an empty or an older directory, which it must refuse, and then
 * from its real one again. It does so only where guarantee 9 promises detection. Used by the
 * schedule's thread.
 */
final class WrongDirectories {
    private static final Duration LIMIT = Duration.ofSeconds(40);

    private final LocalCluster cluster;
    private final Plan.Operation operation;
    private final Random random;
    private final LocalNode victim;
    private @Nullable Directory wrong;
    private boolean started;

    WrongDirectories(LocalCluster cluster, Plan.Operation operation, Random random) {
        this.cluster = cluster;
        this.operation = operation;
        this.random = random;
        this.victim = cluster.node(Plan.pick(cluster.layout().wanted(), random));
    }

    static boolean occurIn(Plan.Operation operation) {
        return operation == Plan.Operation.GROWTH || operation == Plan.Operation.OLD_DIRECTORY;
    }

    /** Takes the copy. Call it before the operation, while the callers draw. */
    void prepare() {
        if (!occurIn(operation)) {
            return;
        }
        wrong =
                operation == Plan.Operation.GROWTH && random.nextBoolean()
                        ? victim.empty()
                        : victim.copy();
        if (operation == Plan.Operation.OLD_DIRECTORY) {
            LocalNode.Running node = victim.running().orElseThrow();
            long copied = LogEnd.own(node.replica()).index();
            Pattern line = Pattern.compile("(?m)^" + node.id() + " 1 \\d+ (\\d+)$");
            expect(
                    "the others to save that " + node.id() + " is beyond its copy",
                    () ->
                            cluster.layout().nodes().stream()
                                    .filter(id -> !id.equals(node.id()))
                                    .map(id -> line.matcher(cluster.node(id).peerLogs()))
                                    .allMatch(
                                            saved ->
                                                    saved.find()
                                                            && Long.parseLong(saved.group(1))
                                                                    > copied));
        }
    }

    /** Call it while a fault lasts, unless a node is paused. */
    void duringFault() {
        if (operation == Plan.Operation.OLD_DIRECTORY && !started) {
            started = true;
            victim.restartFrom(wrong);
        }
    }

    /** Call it after the last repair. */
    void afterFaults() {
        if (operation == Plan.Operation.OLD_DIRECTORY) {
            duringFault();
            expect("the refusal of the old directory", victim::hasRefused);
            victim.restartFrom(null);
        }
    }

    /** Call it once the group has its layout. A single peer that runs must be enough. */
    void afterGrowth() {
        List<String> others =
                cluster.layout().nodes().stream().filter(id -> !id.equals("n1")).toList();
        if (operation != Plan.Operation.GROWTH || others.isEmpty()) {
            return;
        }
        String witness = Plan.pick(others, random);
        Runnable reconnect = cluster.cut((a, b) -> a.equals("n1") && !b.equals(witness), true);
        victim.restartFrom(wrong);
        if (!victim.hasRefused() || victim.running().isPresent()) {
            throw new AssertionError("n1 serves beside its cluster from " + wrong);
        }
        reconnect.run();
        victim.restartFrom(null);
    }

    private void expect(String what, BooleanSupplier condition) {
        if (!Patience.within(LIMIT, condition)) {
            throw new AssertionError("waited in vain for " + what + ": " + cluster);
        }
    }
}
