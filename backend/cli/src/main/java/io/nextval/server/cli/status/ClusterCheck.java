package io.nextval.server.cli.status;

import io.nextval.client.settings.ClientSettings;
import io.nextval.client.settings.Endpoint;
import io.nextval.server.cli.connect.ClusterUrl;
import io.nextval.server.cli.connect.NodeProbe;
import io.nextval.server.cli.connect.ProbeSettings;
import io.nextval.server.cli.connect.Target;
import io.nextval.server.cli.status.ClusterStatus.Activity;
import io.nextval.server.cli.status.ClusterStatus.Group;
import io.nextval.server.cli.status.ClusterStatus.Node;
import io.nextval.server.cli.status.ClusterStatus.Problem;
import io.nextval.server.config.HostPort;
import io.nextval.server.status.Problem.Kind;
import io.nextval.server.threads.DaemonThreads;
import io.nextval.wire.GroupInfo;
import io.nextval.wire.NodeInfo;
import io.nextval.wire.Welcome;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Stream;

/**
 * Probes every node of a cluster directly, from the client's side of the network. A failed probe
 * does not show that a node is down, because the client may have only a tunnel to one node. So a
 * node is down only if the other nodes do not hear it either. A node may still name a leader that
 * has failed, so a leader that can be reached must report itself, which it does only if a quorum
 * has responded to it recently. One thread.
 */
final class ClusterCheck {
    private final Map<String, NodeProbe> answers = new TreeMap<>();
    private final Map<String, String> silences = new TreeMap<>();
    private final Map<HostPort, NodeProbe> witnesses = new LinkedHashMap<>();
    private final List<Problem> rivals = new ArrayList<>();
    private final List<String> hosts;

    /** The result of probing an address: the response, or the reason why there was none. */
    private record Heard(String address, @Nullable NodeProbe answer, String silence) {}

    private ClusterCheck(List<HostPort> hosts) {
        this.hosts = hosts.stream().map(HostPort::toString).toList();
    }

    /**
     * Probes every address of the status's nodes and of the URL's hosts in parallel. Only a node
     * that is up according to the status may be slow.
     */
    static ClusterCheck probe(ClusterStatus status, Target target) {
        List<HostPort> hosts = ClusterUrl.addresses(target.url());
        ExecutorService threads = Executors.newCachedThreadPool(DaemonThreads.named("status"));
        try {
            ClusterCheck check = new ClusterCheck(hosts);
            Map<String, CompletableFuture<List<Heard>>> asked = new LinkedHashMap<>();
            for (String address :
                    Stream.concat(status.nodes().stream().map(Node::address), check.hosts.stream())
                            .distinct()
                            .toList()) {
                boolean up =
                        status.nodes().stream()
                                .anyMatch(n -> n.up() && n.address().equals(address));
                ClientSettings settings =
                        up ? ProbeSettings.patient(target) : ProbeSettings.of(target);
                asked.put(
                        address,
                        CompletableFuture.supplyAsync(
                                () -> askAll(address, settings, threads), threads));
            }
            for (Node node : status.nodes()) {
                check.note(
                        node,
                        Objects.requireNonNull(asked.get(node.address())).join(),
                        status.cluster());
            }
            asked.forEach(
                    (host, results) ->
                            results.join().forEach(heard -> check.noteHost(host, heard, status)));
            return check;
        } finally {
            threads.shutdownNow();
        }
    }

    private void noteHost(String host, Heard heard, ClusterStatus status) {
        noteRival(heard.address, heard.answer, status);
        if (heard.answer != null
                && heard.answer.welcome().clusterId().toString().equals(status.cluster())) {
            witnesses.putIfAbsent(HostPort.parse(host), heard.answer);
        }
    }

    /**
     * The address of a node that knows more leaders than the status has. The status then comes from
     * a node that is cut off from the others.
     */
    Optional<HostPort> betterWitness(ClusterStatus status) {
        HostPort best = null;
        long fewest = status.leaderless().size();
        for (Map.Entry<HostPort, NodeProbe> witness : witnesses.entrySet()) {
            long leaderless =
                    status.groups().stream()
                            .filter(
                                    group ->
                                            !status.isIdle(group)
                                                    && believed(witness.getValue(), group.id())
                                                            .isEmpty())
                            .count();
            if (leaderless < fewest) {
                fewest = leaderless;
                best = witness.getKey();
            }
        }
        return Optional.ofNullable(best);
    }

    /** The nodes that did not answer the probe, but are up according to the status. */
    List<Node> disputed(ClusterStatus status) {
        return status.nodes().stream()
                .filter(
                        node ->
                                silences.containsKey(node.id())
                                        && node.up()
                                        && node.activity() != null)
                .toList();
    }

    /** Returns the result for each address of a host; at least one. */
    private static List<Heard> askAll(String text, ClientSettings settings, Executor threads) {
        try {
            HostPort host = HostPort.parse(text);
            List<CompletableFuture<Heard>> asked = new ArrayList<>();
            for (InetAddress address : InetAddress.getAllByName(host.host())) {
                asked.add(
                        CompletableFuture.supplyAsync(() -> ask(host, address, settings), threads));
            }
            return asked.stream().map(CompletableFuture::join).toList();
        } catch (IOException | IllegalArgumentException e) {
            return List.of(new Heard(text, null, String.valueOf(e.getMessage())));
        }
    }

    private static Heard ask(HostPort host, InetAddress address, ClientSettings settings) {
        String described = new Endpoint(host.host(), host.port()).describe(address);
        try {
            return new Heard(described, NodeProbe.of(host, address, settings), "");
        } catch (IOException | IllegalArgumentException e) {
            return new Heard(described, null, String.valueOf(e.getMessage()));
        }
    }

    /** A node must answer itself, at one of the addresses of its host. */
    private void note(Node node, List<Heard> addresses, String cluster) {
        String silence = addresses.get(0).silence;
        for (Heard heard : addresses) {
            if (heard.answer == null) {
                continue;
            }
            Welcome other = heard.answer.welcome();
            boolean sameCluster = cluster.isEmpty() || cluster.equals(other.clusterId().toString());
            if (sameCluster && other.nodeId().equals(node.id())) {
                answers.put(node.id(), heard.answer);
                return;
            }
            silence =
                    "node "
                            + other.nodeId()
                            + (sameCluster ? "" : " of another cluster")
                            + " runs at its address";
        }
        silences.put(node.id(), silence);
    }

    /**
     * Notes a host that serves another cluster. A copy of a data directory has the same cluster id,
     * so it also counts if the two sides have a leader each, and one does not know the other's.
     */
    private void noteRival(String address, @Nullable NodeProbe answer, ClusterStatus status) {
        if (answer == null || answer.topology().nodes().isEmpty()) {
            return;
        }
        String id = answer.welcome().clusterId().toString();
        List<String> theirs =
                answer.topology().nodes().stream().map(NodeInfo::id).sorted().toList();
        List<String> ours = status.nodes().stream().map(Node::id).sorted().toList();
        String theirLeader = believed(answer, 0);
        String ourLeader = status.groups().isEmpty() ? "" : status.groups().get(0).leader();
        boolean split =
                !theirLeader.isEmpty()
                        && !ourLeader.isEmpty()
                        && !(ours.contains(theirLeader) && theirs.contains(ourLeader));
        boolean foreign = !status.cluster().isEmpty() && !status.cluster().equals(id);
        if (split || foreign) {
            String what =
                    foreign
                            ? "cluster " + id + ", not to " + status.cluster()
                            : "a copy of this cluster that has its own leader";
            rivals.add(
                    new Problem(
                            "two_clusters",
                            "the cluster",
                            address
                                    + " belongs to "
                                    + what
                                    + "; its nodes are "
                                    + String.join(", ", theirs),
                            "both may issue the same numbers; stop the node that does not belong, or correct the URL"));
        }
    }

    /** Adds the results of the probes to a status. */
    ClusterStatus onto(ClusterStatus status) {
        List<Node> disputed = disputed(status);
        List<Node> nodes =
                status.nodes().stream()
                        .map(node -> complete(node, disputed.contains(node)))
                        .toList();
        List<Group> groups = status.groups().stream().map(this::complete).toList();
        Map<String, Problem> problems = new LinkedHashMap<>();
        rivals.forEach(rival -> problems.put(rival.text(), rival));
        nodes.forEach(node -> check(node, problems));
        groups.stream()
                .filter(group -> !status.isIdle(group))
                .forEach(group -> check(group, problems));
        // Duplicates are matched by text, so the texts here must equal those of HealthChecks.
        status.problems().forEach(p -> problems.put(p.text(), p)); // these have advice
        return new ClusterStatus(
                status.cluster(),
                status.seenBy(),
                nodes,
                groups,
                status.history(),
                status.endings(),
                status.events(),
                new ArrayList<>(problems.values()),
                status.moves(),
                status.planner());
    }

    private static void add(Map<String, Problem> problems, Kind kind, String subject, String text) {
        problems.put(text, new Problem(kind.label(), subject, text, ""));
    }

    private Node complete(Node node, boolean heardByOthers) {
        NodeProbe answer = answers.get(node.id());
        String version = answer == null ? "" : answer.welcome().serverVersion();
        String failure = silences.getOrDefault(node.id(), answer == null ? node.silence() : "");
        return new Node(
                node.id(),
                node.address(),
                heardByOthers ? "" : failure,
                node.zone(),
                node.learner(),
                node.leaving(),
                node.behind(),
                node.reports() || heardByOthers
                        ? node.activity()
                        : new Activity(version, null, null, null, null, null, null),
                heardByOthers ? failure : "");
    }

    /** Keeps the reported leader if it has reported its rate, or cannot be asked from here. */
    private Group complete(Group group) {
        String leader = leader(group.id());
        boolean stands = group.numbers() != null || silences.containsKey(group.leader());
        return new Group(
                group.id(),
                group.slots(),
                leader.isEmpty() && stands ? group.leader() : leader,
                group.numbers(),
                group.members());
    }

    /** A node that is up is a problem only if the user expects to reach it. */
    private void check(Node node, Map<String, Problem> problems) {
        String name = "node " + node.id();
        if (!node.up()) {
            add(problems, Kind.NODE_DOWN, name, name + " does not answer");
        } else if (!node.unreachable().isEmpty() && hosts.contains(node.address())) {
            String text = name + " is up, but not reachable from here";
            String advice =
                    "check the network path to "
                            + node.address()
                            + ", or remove that address from the URL";
            problems.put(text, new Problem("node_unreachable", name, text, advice));
        }
    }

    private void check(Group group, Map<String, Problem> problems) {
        String name = group.id() == 0 ? "the catalog" : "group " + group.id();
        if (group.leader().isEmpty()) {
            add(problems, Kind.NO_LEADER, name, name + " has no leader");
        } else {
            answers.forEach(
                    (id, node) -> {
                        // A node may not have created the newest group yet.
                        boolean hasGroup =
                                node.topology().groups().stream()
                                        .anyMatch(g -> g.group() == group.id());
                        if (hasGroup && believed(node, group.id()).isEmpty()) {
                            String subject = "node " + id;
                            String text = subject + " hears no leader of " + name;
                            add(problems, Kind.LEADER_UNHEARD, subject, text);
                        }
                    });
        }
        if (group.id() != 0 && group.slots() == 0) {
            add(problems, Kind.NO_SLOTS, name, name + " has no slots yet");
        }
    }

    /** Returns the id of the node that reports itself as the group's leader; empty if none does. */
    private String leader(int group) {
        for (Map.Entry<String, NodeProbe> answer : answers.entrySet()) {
            if (believed(answer.getValue(), group).equals(answer.getKey())) {
                return answer.getKey();
            }
        }
        return "";
    }

    private static String believed(NodeProbe node, int group) {
        for (GroupInfo info : node.topology().groups()) {
            if (info.group() == group) {
                return info.leaderNodeId();
            }
        }
        return "";
    }
}
