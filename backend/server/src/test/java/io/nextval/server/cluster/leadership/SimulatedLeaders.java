package io.nextval.server.cluster.leadership;

import io.nextval.server.cluster.membership.GroupLayout;
import io.nextval.server.command.NodeRecord;
import io.nextval.server.consensus.raft.GroupPeers;
import io.nextval.server.state.view.KnownNode;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** The real policies and load meters of a cluster's nodes, on a simulated clock. */
final class SimulatedLeaders {
    private static final long TICK_NANOS = TimeUnit.MILLISECONDS.toNanos(500);
    private static final long TENURE_NANOS = TimeUnit.SECONDS.toNanos(3);

    private final Random random;
    private final List<KnownNode> nodes = new ArrayList<>();
    private final List<GroupPeers> peers = new ArrayList<>();
    private final Map<String, Node> running = new TreeMap<>();
    private final List<String> leaders = new ArrayList<>();
    private final int replicas;
    private final long[] sinceNanos;
    private final long[] commands;
    private String zone = "";
    private long nowNanos;

    private record Node(LeaderPolicy policy, List<GroupLoad> loads) {}

    /**
     * Nodes n1, n2 and so on, each group led by its preferred leader.
     *
     * @param zones one letter for each node
     */
    SimulatedLeaders(Random random, String zones, int groups, int replicas) {
        this.random = random;
        this.replicas = replicas;
        sinceNanos = new long[groups + 1];
        commands = new long[groups + 1];
        for (int i = 0; i < zones.length(); i++) {
            NodeRecord record = new NodeRecord("n" + (i + 1), new UUID(0, i), "db:1", "db", 1, "");
            nodes.add(new KnownNode(record, false, zones.substring(i, i + 1), false, 0));
            start(record.id());
        }
        for (int group = 0; group <= groups; group++) {
            List<String> voters = GroupLayout.members(group, groups, nodes, replicas);
            peers.add(new GroupPeers(voters, List.of(), true));
            leaders.add(voters.get(0));
        }
    }

    void start(String node) {
        running.put(
                node,
                new Node(
                        new LeaderPolicy(node),
                        Stream.generate(GroupLoad::new).limit(commands.length).toList()));
    }

    /** The node's groups elect a leader at random. */
    void stop(String node) {
        running.remove(node);
        for (int group = 0; group < leaders.size(); group++) {
            if (leaders.get(group).equals(node)) {
                List<String> voters =
                        peers.get(group).voters().stream().filter(running::containsKey).toList();
                elect(group, voters.get(random.nextInt(voters.size())));
            }
        }
    }

    void elect(int group, String node) {
        leaders.set(group, node);
        sinceNanos[group] = nowNanos;
    }

    void setZone(String leaderZone) {
        zone = leaderZone;
    }

    /** The node is leaving, and still votes. */
    void remove(String node) {
        nodes.replaceAll(known -> known.record().id().equals(node) ? known.left() : known);
    }

    /** The leader of each group, the catalog first. */
    List<String> leaders() {
        return List.copyOf(leaders);
    }

    /**
     * Runs for a while, and returns the number of transfers.
     *
     * @param rates commands per second of each group, the catalog first; the others are idle. Each
     *     tick has between none and twice as many
     */
    int run(int seconds, double... rates) {
        int transfers = 0;
        for (long end = nowNanos + TimeUnit.SECONDS.toNanos(seconds); nowNanos < end; ) {
            nowNanos += TICK_NANOS;
            for (int group = 0; group < rates.length; group++) {
                commands[group] +=
                        Math.round(rates[group] * random.nextDouble(2) * TICK_NANOS / 1e9);
            }
            transfers += tick();
        }
        return transfers;
    }

    /** All nodes decide on the same leaders, before any transfer is visible. */
    private int tick() {
        List<LeaderLayout.Choice> choices =
                new LeaderLayout(nodes, replicas, peers.size() - 1, zone).choices(peers, leaders);
        List<LeaderPolicy.Transfer> transfers = new ArrayList<>();
        for (Node node : running.values()) {
            List<LeaderPolicy.Group> groups = new ArrayList<>();
            for (int group = 0; group < leaders.size(); group++) {
                GroupLoad load = node.loads().get(group);
                load.observe(commands[group], true, nowNanos + random.nextLong(TICK_NANOS / 5));
                groups.add(
                        new LeaderPolicy.Group(
                                group,
                                leaders.get(group),
                                choices.get(group),
                                load.smoothed(),
                                load.latest(),
                                nowNanos - sinceNanos[group] >= TENURE_NANOS));
            }
            LeaderPolicy.Transfer transfer =
                    node.policy().next(groups, (id, group) -> running.containsKey(id), nowNanos);
            if (transfer != null) {
                transfers.add(transfer);
            }
        }
        transfers.forEach(transfer -> elect(transfer.group(), transfer.target()));
        return transfers.size();
    }
}
