package io.nextval.server.cluster.membership;

import io.nextval.server.cluster.bootstrap.RemovalCheck;
import io.nextval.server.cluster.directory.DataDirectory;
import io.nextval.server.cluster.directory.NodeIdentity;
import io.nextval.server.cluster.peers.PeerStatusExchange;
import io.nextval.server.command.Command;
import io.nextval.server.command.Replicas;
import io.nextval.server.config.HostPort;
import io.nextval.server.config.StartupException;
import io.nextval.server.consensus.raft.GroupPeers;
import io.nextval.server.consensus.raft.GroupReplica;
import io.nextval.server.consensus.raft.PeerIds;
import io.nextval.server.consensus.raft.RaftNode;
import io.nextval.server.security.tls.ServerTls;
import io.nextval.server.state.GroupState;
import io.nextval.server.state.view.KnownNode;
import io.nextval.server.threads.DaemonThreads;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Has the members of the groups follow the catalog, which says who belongs to the cluster: the
 * leader of a group adds, promotes and removes nodes there, one step after the other, by {@link
 * GroupLayout}, and replaces dead voters by {@link VoterReplacement}. Each node keeps the addresses
 * of the others, and ends when it was removed.
 *
 * <p>All that must survive is in the logs. Whoever leads looks what the next step is and asks for
 * it, as often as it takes, so it does not matter when a node dies.
 *
 * <p>One thread of its own, since a change may wait until a new node has the whole log.
 */
public final class MembershipController implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(MembershipController.class);
    private static final long PERIOD_MILLIS = 250;
    private static final long READ_SECONDS = 3;
    private static final long ASK_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final RaftNode raft;
    private final ServerTls tls;

    /**
     * Of all nodes, and of those that were removed since the start, which ask whether they were.
     */
    private final Set<String> hosts = new TreeSet<>();

    private final DataDirectory directory;
    private final LegacyVoterDetector legacyVoterDetector;
    private final Consumer<StartupException> fatal;
    private final ScheduledExecutorService thread;
    private volatile NodeIdentity identity;

    /** Where the nodes are, as the catalog said last. */
    private @Nullable Map<String, HostPort> told;

    /** What this node has observed of its peers since it began to lead a group. */
    private record Leadership(long sinceNanos, FailureDetector detector) {}

    private final Map<Integer, Leadership> leaderships = new HashMap<>();

    private long askNotBefore = System.nanoTime();

    public MembershipController(
            RaftNode raft,
            ServerTls tls,
            NodeIdentity identity,
            DataDirectory directory,
            PeerStatusExchange others,
            Consumer<StartupException> fatal) {
        this.raft = raft;
        this.tls = tls;
        identity.peers().values().forEach(peer -> hosts.add(peer.host()));
        this.identity = identity;
        this.directory = directory;
        this.legacyVoterDetector = new LegacyVoterDetector(others);
        this.fatal = fatal;
        this.thread = Executors.newSingleThreadScheduledExecutor(DaemonThreads.named("membership"));
        var unused =
                thread.scheduleWithFixedDelay(
                        this::work, PERIOD_MILLIS, PERIOD_MILLIS, TimeUnit.MILLISECONDS);
    }

    /** Where the nodes of the cluster are found, by the names of {@link PeerIds}. Any thread. */
    public Map<String, HostPort> nodes() {
        return identity.peers();
    }

    /**
     * What the catalog says, as of one moment.
     *
     * @param expected hosts from which others are to join
     * @param replicas a value of {@link Replicas}
     * @param formed whether all nodes of the new cluster are in it; before that, one that it does
     *     not know has not left
     */
    private record Plan(
            List<String> expected, List<KnownNode> nodes, int replicas, boolean formed) {
        static Plan of(GroupState catalog) {
            // The hosts first: one is among them or, after that, among the nodes.
            return new Plan(
                    catalog.expectedHosts(),
                    catalog.knownNodes(),
                    catalog.replicasSetting(),
                    !catalog.slots().isEmpty());
        }

        List<String> staying() {
            return nodes.stream().filter(node -> !node.leaving()).map(PeerIds::of).toList();
        }
    }

    private void work() {
        try {
            GroupReplica catalog = raft.replicas().get(0);
            Plan believed = Plan.of(catalog.state());
            find(believed, catalog.hasAppliedTerm());
            for (GroupReplica replica : raft.replicas()) {
                if (replica.demoted()) {
                    LOG.info("group {}: this node is now a learner", replica.group());
                    raft.reopen(replica);
                }
                if (replica.leading()) {
                    observe(replica);
                }
            }
            // Nodes of the first release cannot: they end, or meet commands that they do not know.
            boolean allCanLearn = catalog.state().knowsMembers();
            for (GroupReplica replica : raft.replicas()) {
                if (allCanLearn && replica.leading() && next(replica, believed) != null) {
                    change(replica);
                }
            }
            if (catalog.leading()) {
                forgetWhoLeft(catalog, believed);
            }
            endIfRemoved(believed);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (IOException | RuntimeException e) {
            LOG.debug("a membership change failed; retrying", e);
        }
    }

    /**
     * Keeps the addresses of all nodes, for this start and the next. What the catalog said before
     * this start is no news: who has answered since is where it answered.
     *
     * @param current false while the catalog may lack what others have of it
     */
    private void find(Plan plan, boolean current) {
        Map<String, HostPort> found = new TreeMap<>();
        for (KnownNode node : plan.nodes()) {
            found.put(PeerIds.of(node), HostPort.parse(node.record().raftAddress()));
        }
        found.values().forEach(address -> hosts.add(address.host()));
        Set<String> all = new TreeSet<>(plan.expected());
        all.addAll(hosts);
        tls.nodesAt(all);
        if (!plan.formed() || !current) {
            return;
        }
        Map<String, HostPort> moved = new TreeMap<>(found);
        if (told == null) {
            moved.keySet().removeIf(peer -> raft.address(peer) != null);
        } else {
            moved.entrySet().removeAll(told.entrySet());
        }
        told = found;
        raft.find(moved);
        if (!found.equals(identity.peers())) {
            identity = identity.withPeers(found);
            directory.update(known -> known.withPeers(found));
        }
    }

    private @Nullable GroupPeers next(GroupReplica replica, Plan plan) {
        GroupPeers now = replica.peers();
        if (!now.settled() || !plan.formed()) {
            return null;
        }
        List<String> wanted = wanted(replica, plan);
        List<String> staying = staying(replica, plan);
        FailureDetector detector = detector(replica);
        // A node on probation may fill a vacancy, but may not displace a voter.
        boolean full = now.voters().size() >= wanted.size() && staying.containsAll(now.voters());
        Predicate<String> follows = peer -> follows(replica, peer);
        Predicate<String> eligible =
                peer -> mayVote(replica, peer, plan) && !(full && detector.onProbation(peer));
        GroupPeers next =
                GroupLayout.next(
                        now,
                        identity.peerId(),
                        wanted,
                        staying,
                        follows.and(eligible.or(now.voters()::contains)));
        return next != null
                ? next
                : new VoterReplacement(wanted, plan.nodes(), detector::dead, follows).next(now);
    }

    private boolean follows(GroupReplica replica, String peer) {
        return raft.caughtUp(replica, PeerIds.node(peer));
    }

    private void observe(GroupReplica replica) {
        GroupPeers now = replica.peers();
        List<String> peers = new ArrayList<>(now.voters());
        peers.addAll(now.learners());
        peers.remove(identity.peerId());
        detector(replica).observe(peers, peer -> follows(replica, peer), System.nanoTime());
    }

    private FailureDetector detector(GroupReplica replica) {
        long since = replica.leadingSinceNanos();
        Leadership known = leaderships.get(replica.group());
        if (known == null || known.sinceNanos() != since) {
            known =
                    new Leadership(
                            since, new FailureDetector(FailureDetector.DELAY, System.nanoTime()));
            leaderships.put(replica.group(), known);
        }
        return known.detector();
    }

    private List<String> wanted(GroupReplica replica, Plan plan) {
        return GroupLayout.members(
                replica.group(), raft.replicas().size() - 1, plan.nodes(), voters(replica, plan));
    }

    /** During an upgrade, a group that has three voters by default keeps three. */
    private int voters(GroupReplica replica, Plan plan) {
        boolean growsByDefault =
                plan.replicas() == Replicas.UNSET
                        && replica.group() != GroupState.CATALOG_GROUP
                        && plan.staying().size() >= Replicas.DEFAULT_VOTERS
                        && replica.peers().voters().size() <= LegacyVoterDetector.VOTERS;
        return growsByDefault && legacyVoterDetector.possible()
                ? LegacyVoterDetector.VOTERS
                : Replicas.voters(plan.replicas());
    }

    /**
     * The catalog gives a node its vote as the last group, when the others have no change under way
     * for which they need a majority of those before it. Whoever is about to stop the next node
     * looks there whether all is well. A leader that leaves does not wait: see {@link #staying}.
     */
    private boolean mayVote(GroupReplica in, String peer, Plan plan) {
        return in.group() != GroupState.CATALOG_GROUP
                || !plan.staying().contains(identity.peerId())
                || raft.replicas().stream()
                        .filter(other -> other != in && wanted(other, plan).contains(peer))
                        .map(GroupReplica::peers)
                        .allMatch(now -> now.settled() && now.voters().contains(peer));
    }

    /**
     * The nodes that are to be in a group. The catalog keeps one that leaves until no other group
     * has it: it must know that it is to give up what it leads. Only another node can tell when
     * that is, because a group need not send a node the entry that removes it. So a leader that
     * leaves hands the catalog over first.
     */
    private List<String> staying(GroupReplica replica, Plan plan) {
        List<String> staying = new ArrayList<>(plan.staying());
        if (replica.group() == GroupState.CATALOG_GROUP) {
            plan.nodes().stream()
                    .filter(KnownNode::leaving)
                    .map(PeerIds::of)
                    .filter(peer -> !peer.equals(identity.peerId()) && !hasLeftOthers(peer))
                    .forEach(staying::add);
        }
        return staying;
    }

    private boolean hasLeftOthers(String peer) {
        return raft.replicas().stream()
                .filter(other -> other.group() != GroupState.CATALOG_GROUP)
                .map(GroupReplica::peers)
                .allMatch(in -> in.settled() && !in.has(peer));
    }

    /** Only what the catalog's majority says is good enough to change a group. */
    private void change(GroupReplica replica) throws InterruptedException, IOException {
        Plan plan;
        try {
            plan = raft.replicas().get(0).read(Plan::of).get(READ_SECONDS, TimeUnit.SECONDS);
        } catch (ExecutionException | TimeoutException e) {
            throw new IOException("the catalog does not answer", e);
        }
        find(plan, true);
        GroupPeers now = replica.peers();
        GroupPeers next = next(replica, plan);
        if (next != null) {
            for (String voter : now.voters()) {
                if (next.learners().contains(voter) && detector(replica).dead(voter)) {
                    LOG.warn(
                            "group {}: node {} has not followed the log for {} s and loses its vote;"
                                    + " start it again, or remove it with ALTER CLUSTER REMOVE NODE",
                            replica.group(),
                            PeerIds.node(voter),
                            FailureDetector.DELAY.toSeconds());
                }
            }
            LOG.info(
                    "group {}: voters {} and learners {} become {} and {}",
                    replica.group(),
                    now.voters(),
                    now.learners(),
                    next.voters(),
                    next.learners());
            raft.change(replica, now, next);
        }
    }

    /** A node that leaves is forgotten when no group has it any more, the catalog's as the last. */
    private void forgetWhoLeft(GroupReplica catalog, Plan plan) {
        for (KnownNode node : plan.nodes()) {
            String peer = PeerIds.of(node);
            if (node.leaving()
                    && raft.replicas().stream()
                            .map(GroupReplica::peers)
                            .allMatch(in -> in.settled() && !in.has(peer))) {
                LOG.info("node {} has left the cluster", node.record().id());
                var unused =
                        catalog.order(
                                new Command.ForgetNode(
                                        node.record().id(), node.record().incarnation()));
            }
        }
    }

    /**
     * A node that was removed does not hear it from the groups, which talk to it no more: it asks
     * others, when it knows that it is to leave, or when a group has no leader or has ended.
     */
    private void endIfRemoved(Plan plan) {
        boolean asks =
                plan.nodes().stream()
                                .anyMatch(
                                        n -> n.leaving() && PeerIds.of(n).equals(identity.peerId()))
                        || raft.replicas().stream().anyMatch(m -> m.leader().isEmpty());
        if (!asks || identity.peers().size() < 2 || System.nanoTime() - askNotBefore < 0) {
            return;
        }
        askNotBefore = System.nanoTime() + ASK_NANOS;
        if (RemovalCheck.removed(raft, identity)) {
            fatal.accept(RemovalCheck.removal(identity.id()));
        }
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
