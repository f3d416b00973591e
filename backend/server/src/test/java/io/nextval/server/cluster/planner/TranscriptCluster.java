package io.nextval.server.cluster.planner;

import io.nextval.server.cluster.health.ClusterHealth;
import io.nextval.server.cluster.health.GroupHealth;
import io.nextval.server.cluster.health.Heartbeat;
import io.nextval.server.cluster.health.NodeHealth;
import io.nextval.server.cluster.health.ProcessorUse;
import io.nextval.server.cluster.membership.GroupLayout;
import io.nextval.server.command.ClusterVersion;
import io.nextval.server.command.value.NodeRecord;
import io.nextval.server.command.value.Replicas;
import io.nextval.server.command.value.Task;
import io.nextval.server.consensus.peers.GroupPeers;
import io.nextval.server.state.SlotPlan;
import io.nextval.server.state.view.KnownNode;
import io.nextval.server.state.view.MoveInfo;
import io.nextval.server.state.view.TaskInfo;
import io.nextval.wire.SlotRun;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** The cluster that a {@link Transcript} describes, as input for the planner. */
final class TranscriptCluster {
    private static final String CLUSTER =
            """
            nodes=3
            groups=1           sequencer groups; each has its wanted voters and preferred leader
            self=n1            the node that plans
            version=current    the cluster version in every log
            splits=yes         no if a system property has fixed the number of groups
            """;
    private static final String CATALOG =
            """
            groups=            how many sequencer groups it lists
            wanted-groups=     how many should own slots
            slot-owners=       how many own equal shares now; 0 before the bootstrap
            groups-fixed=no
            replicas=default
            leader-zone=
            heap-mb=8192       the basis of the memory budget
            task=none          the running transaction: none, move or statement
            aborted-move=0     the id of the latest slot move, which was aborted
            """;
    private static final String NODE =
            """
            version=current
            zone=
            registered=yes
            leaving=no
            down=no            it neither answers nor follows the logs
            dead=no            it has been down for longer than a restart takes
            probation=no       it was dead a short time ago
            lagging=no         it answers, but does not follow the logs
            ready=yes          it could commit
            stopping=no
            connectivity=FULL  or PARTIAL or CUT_OFF
            slow-disk=no
            fsync-overdue=no
            warm=yes
            held-off=no
            cpu=0              percent of its processors
            thread=0           percent of one processor, by its busiest thread
            clients=0          percent of its time that it spends on clients
            """;
    private static final String GROUP =
            """
            leader=
            tenured=yes        its leader has led for 3 seconds
            lost-leader=no     its previous leader does not follow the present one
            voters=
            learners=
            settled=yes        its configuration is committed
            version=
            had-slots=yes
            records-drops=yes
            data-mb=0
            load=0             commands per second
            calls=             calls per second, as slot:calls,…
            """;
    private static final Task.MoveSlots BATCH = new Task.MoveSlots(3968, 4095, 1, 2);

    final TranscriptAttributes catalog = new TranscriptAttributes(CATALOG);

    private final TranscriptAttributes cluster = new TranscriptAttributes(CLUSTER);
    private final Map<String, TranscriptAttributes> nodes = new TreeMap<>();
    private final List<TranscriptAttributes> groups = new ArrayList<>();

    TranscriptCluster(List<String> attributes) {
        cluster.set(attributes);
        for (String count : List.of("groups", "wanted-groups", "slot-owners")) {
            catalog.set(count, cluster.text("groups"));
        }
        for (int n = 1; n <= cluster.number("nodes"); n++) {
            nodes.put("n" + n, new TranscriptAttributes(NODE));
        }
        for (int number = 0; number <= cluster.number("groups"); number++) {
            List<String> voters = wantedVoters(number);
            List<String> learners = new ArrayList<>(nodes.keySet());
            learners.removeAll(voters);
            TranscriptAttributes group = new TranscriptAttributes(GROUP);
            group.set("leader", voters.get(0));
            group.set("voters", String.join(",", voters.stream().sorted().toList()));
            group.set("learners", String.join(",", learners));
            group.set("version", cluster.text("version"));
            groups.add(group);
        }
    }

    TranscriptAttributes node(String id) {
        return nodes.computeIfAbsent(id, added -> new TranscriptAttributes(NODE));
    }

    TranscriptAttributes group(int number) {
        return groups.get(number);
    }

    Settings settings() {
        return new Settings(
                cluster.text("self"),
                Duration.ofSeconds(60).toNanos(),
                Duration.ofSeconds(30).toNanos(),
                cluster.is("splits"));
    }

    CatalogSummary summary() {
        List<SlotRun> slots = BootstrapRules.evenRuns(catalog.number("slot-owners"));
        int aborted = catalog.number("aborted-move");
        return new CatalogSummary(
                knownNodes(),
                replicas(),
                ids(node -> node.is("registered") && !node.is("leaving")),
                groupNumbers().stream().map(this::wantedVoters).toList(),
                version(group(0)) >= ClusterVersion.SECOND,
                slots,
                catalog.number("groups"),
                catalog.number("wanted-groups"),
                catalog.is("groups-fixed"),
                catalog.text("leader-zone"),
                groups.size() <= catalog.number("groups") ? wantedVoters(groups.size()) : List.of(),
                SlotPlan.moves(slots, catalog.number("wanted-groups")),
                task(),
                aborted == 0 ? List.of() : List.of(new MoveInfo(aborted, BATCH, 0, 0, "no answer")),
                (long) catalog.number("heap-mb") << 20);
    }

    ClusterHealth health() {
        String self = cluster.text("self");
        Map<String, NodeHealth> health = new TreeMap<>();
        nodes.forEach((id, node) -> health.put(id, nodeHealth(node)));
        return new ClusterHealth(
                self,
                health,
                groupNumbers().stream().map(this::groupHealth).toList(),
                node(self).is("fsync-overdue"),
                false,
                groups.size());
    }

    private NodeHealth nodeHealth(TranscriptAttributes node) {
        return new NodeHealth(
                answers(node) ? NodeHealth.Contact.RESPONSIVE : NodeHealth.Contact.SILENT,
                Heartbeat.builder(version(node), 0)
                        .stopping(node.is("stopping"))
                        .connectivity(Heartbeat.Connectivity.valueOf(node.text("connectivity")))
                        .slowDisk(node.is("slow-disk"))
                        .warm(node.is("warm"))
                        .recovering(node.is("held-off"))
                        .ready(node.is("ready") ? Set.copyOf(groupNumbers()) : Set.of())
                        .processors(
                                new ProcessorUse(
                                        node.number("cpu"),
                                        node.number("thread"),
                                        node.number("clients")))
                        .build());
    }

    private GroupHealth groupHealth(int number) {
        TranscriptAttributes group = group(number);
        return new GroupHealth(
                number,
                new GroupPeers(group.list("voters"), group.list("learners"), group.is("settled")),
                group.text("leader"),
                /* keepsUp= */ true,
                new GroupHealth.Followers(
                        followers(group, node -> answers(node) && !node.is("lagging")),
                        followers(group, node -> node.is("dead")),
                        followers(group, node -> node.is("probation"))),
                group.is("tenured"),
                group.is("lost-leader"),
                group.number("load"),
                group.number("load"),
                group.weights("calls"),
                new GroupHealth.Contents(
                        version(group),
                        group.is("had-slots"),
                        group.is("records-drops"),
                        /* budgeted= */ true,
                        (long) group.number("data-mb") << 20));
    }

    /** Only its leader knows the followers of a group. */
    private Set<String> followers(
            TranscriptAttributes group, Predicate<TranscriptAttributes> condition) {
        String self = cluster.text("self");
        return group.text("leader").equals(self)
                ? Set.copyOf(ids(condition).stream().filter(id -> !id.equals(self)).toList())
                : Set.of();
    }

    private static boolean answers(TranscriptAttributes node) {
        return !node.is("down") && !node.is("dead");
    }

    private List<String> ids(Predicate<TranscriptAttributes> condition) {
        return nodes.keySet().stream().filter(id -> condition.test(node(id))).toList();
    }

    private List<Integer> groupNumbers() {
        return IntStream.range(0, groups.size()).boxed().toList();
    }

    private List<KnownNode> knownNodes() {
        List<KnownNode> known = new ArrayList<>();
        for (String id : ids(node -> node.is("registered"))) {
            NodeRecord record = new NodeRecord(id, new UUID(0, known.size()), id + ":1", id, 1, "");
            known.add(
                    new KnownNode(record, false, node(id).text("zone"), node(id).is("leaving"), 1));
        }
        return known;
    }

    private List<String> wantedVoters(int group) {
        return GroupLayout.voters(
                group, catalog.number("wanted-groups"), knownNodes(), Replicas.voters(replicas()));
    }

    private int replicas() {
        return catalog.text("replicas").equals("default")
                ? Replicas.UNSET
                : Replicas.explicit(catalog.number("replicas"));
    }

    private @Nullable TaskInfo task() {
        Task task =
                switch (catalog.text("task")) {
                    case "none" -> null;
                    case "move" -> BATCH;
                    case "statement" -> new Task.DropSchemas(List.of("billing"), false, true);
                    default -> throw new IllegalArgumentException("unknown task");
                };
        return task == null ? null : new TaskInfo(1, task, 0, List.of(), false, false);
    }

    private static int version(TranscriptAttributes attributes) {
        return switch (attributes.text("version")) {
            case "unknown" -> ClusterVersion.UNKNOWN;
            case "0.1.0" -> ClusterVersion.SECOND;
            case "0.2.0" -> ClusterVersion.V0_2;
            case "current" -> ClusterVersion.CURRENT;
            default -> throw new IllegalArgumentException("unknown version");
        };
    }
}
