package io.nextval.server.cluster.planner;

import io.nextval.server.cluster.health.ClusterHealth;
import io.nextval.server.cluster.health.GroupHealth;
import io.nextval.server.command.AdoptSlotsCommand;
import io.nextval.server.command.AssignSlotsCommand;
import io.nextval.server.command.ClusterVersion;
import io.nextval.server.command.Command;
import io.nextval.server.command.Feature;
import io.nextval.server.command.RememberDropsCommand;
import io.nextval.server.command.SetClusterVersionCommand;
import io.nextval.server.consensus.peers.PeerIds;
import io.nextval.server.state.GroupState;
import io.nextval.server.state.value.Slots;
import io.nextval.server.state.view.KnownNode;
import io.nextval.wire.SlotRun;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Decides what a group's log needs before the group serves, or after an upgrade. Stateless.
 *
 * <p>The catalog's leader writes the {@link ClusterVersion} once every node has reported it, and
 * the other leaders copy it from the catalog. In a new cluster the version comes before the slots,
 * so no statement ever depends on an answer from every node.
 */
public final class BootstrapRules {
    private static final String NEW = "the cluster is new";

    private BootstrapRules() {}

    static Optional<Action> next(CatalogSummary catalog, ClusterHealth health, GroupHealth group) {
        return group.number() == GroupState.CATALOG_GROUP
                ? inCatalog(catalog, health)
                : inSequencer(catalog, health, group);
    }

    private static Optional<Action> inCatalog(CatalogSummary catalog, ClusterHealth health) {
        if (health.catalog().contents().version() >= ClusterVersion.CURRENT && catalog.formed()) {
            return Optional.empty();
        }
        Map<String, Integer> older = health.olderThan(ClusterVersion.CURRENT);
        if (catalog.formed()) {
            // A silent node may have been rolled back since its last heartbeat.
            return Optional.of(
                    setVersion(GroupState.CATALOG_GROUP, ClusterVersion.CURRENT, catalog)
                            .unless(
                                    older.isEmpty()
                                            ? Flaw.firstSilent(health)
                                            : ClusterVersion.describe(older)));
        } else if (older.isEmpty()
                && health.catalog().contents().version() < ClusterVersion.CURRENT) {
            return Optional.of(
                    setVersion(GroupState.CATALOG_GROUP, ClusterVersion.CURRENT, catalog));
        }
        Command assign = new AssignSlotsCommand(evenRuns(health.groups().size() - 1));
        return Optional.of(
                propose(
                                GroupState.CATALOG_GROUP,
                                Action.Kind.BOOTSTRAP,
                                "assign the slots",
                                NEW,
                                assign)
                        .unless(obstacle(catalog.nodes(), health)));
    }

    /**
     * Names the nodes that a new cluster waits for; empty if there are none. Each must have
     * reported its version, and each voter must have registered. No value may be issued before
     * that: the catalog could not detect that an unregistered node has lost its disk.
     */
    public static String obstacle(List<KnownNode> registered, ClusterHealth health) {
        Set<String> awaited = new TreeSet<>();
        health.catalog().peers().voters().forEach(peer -> awaited.add(PeerIds.node(peer)));
        registered.forEach(node -> awaited.remove(node.record().id()));
        health.olderThan(ClusterVersion.CURRENT)
                .forEach(
                        (id, version) -> {
                            if (version == ClusterVersion.UNKNOWN) {
                                awaited.add(id);
                            }
                        });
        if (awaited.isEmpty()) {
            return "";
        }
        return "all nodes of a new cluster must register before it serves, and it waits for "
                + (awaited.size() == 1 ? "node " : "nodes ")
                + String.join(", ", awaited)
                + (awaited.size() == 1 ? "; start it" : "; start them");
    }

    private static Optional<Action> inSequencer(
            CatalogSummary catalog, ClusterHealth health, GroupHealth group) {
        GroupHealth.Contents contents = group.contents();
        int version = health.catalog().contents().version();
        if (contents.version() < version && version >= ClusterVersion.V0_3) {
            return Optional.of(setVersion(group.number(), version, catalog));
        } else if (!contents.remembersDrops()
                && health.olderThan(Feature.MEMBERS.version()).isEmpty()) {
            // Before the slots, so that the group misses no DROP.
            return Optional.of(
                    propose(
                            group.number(),
                            contents.hadSlots() ? Action.Kind.UPGRADE : Action.Kind.BOOTSTRAP,
                            "start to record dropped sequences",
                            "all nodes support it",
                            new RememberDropsCommand()));
        }
        for (SlotRun run : catalog.slots()) {
            if (!contents.hadSlots() && run.group() == group.number()) {
                return Optional.of(
                        propose(
                                group.number(),
                                Action.Kind.BOOTSTRAP,
                                "adopt the slots",
                                NEW,
                                new AdoptSlotsCommand(run.firstSlot(), run.lastSlot())));
            }
        }
        return Optional.empty();
    }

    private static Action setVersion(int group, int version, CatalogSummary catalog) {
        return propose(
                group,
                catalog.formed() ? Action.Kind.UPGRADE : Action.Kind.BOOTSTRAP,
                "record the cluster version",
                "it enables the features of this release",
                new SetClusterVersionCommand(version));
    }

    static Action propose(
            int group, Action.Kind kind, String text, String reason, Command command) {
        return Action.due(group, kind, text, reason, new Step.Propose(command));
    }

    /** Whether a group still lacks what the bootstrap gives it. An added group needs no slots. */
    public static boolean awaitsSlots(GroupState group, List<SlotRun> slots) {
        return slots.isEmpty()
                || (!group.hadSlots()
                        && slots.stream().anyMatch(run -> run.group() == group.group()));
    }

    /** Divides the slots evenly among the sequencer groups 1 to {@code groups}. */
    static List<SlotRun> evenRuns(int groups) {
        List<SlotRun> runs = new ArrayList<>();
        for (int g = 0; g < groups; g++) {
            runs.add(
                    new SlotRun(
                            g * Slots.COUNT / groups, (g + 1) * Slots.COUNT / groups - 1, g + 1));
        }
        return runs;
    }
}
