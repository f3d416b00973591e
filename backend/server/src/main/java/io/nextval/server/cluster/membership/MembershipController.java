package io.nextval.server.cluster.membership;

import io.nextval.server.cluster.bootstrap.RemovalCheck;
import io.nextval.server.cluster.directory.DataDirectory;
import io.nextval.server.cluster.directory.NodeIdentity;
import io.nextval.server.cluster.peers.PeerStatusExchange;
import io.nextval.server.command.ForgetNodeCommand;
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
import io.nextval.server.threads.Periodic;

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
 * Reconciles the Raft configuration of each group with the catalog's list of nodes. The group's
 * leader adds, promotes and removes nodes one step at a time according to {@link GroupLayout}, and
 * replaces dead voters according to {@link VoterReplacement}. On every node, the controller also
 * tracks the peers' addresses and stops the node once it has been removed.
 *
 * <p>All durable state is in the Raft logs. The current leader determines the next step and retries
 * until it succeeds, so a node may fail at any point.
 *
 * <p>Runs on its own thread, because a change may block until a new node has the whole log.
 */
public final class MembershipController implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(MembershipController.class);
    private static final long PERIOD_MILLIS = 250;
    private static final long READ_SECONDS = 3;
    private static final long ASK_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final RaftNode raft;
    private final ServerTls tls;

    /**
     * The hosts that may connect: those of all nodes, and those of nodes removed since this start,
     * which still ask whether they were removed.
     */
    private final Set<String> hosts = new TreeSet<>();

    private final DataDirectory directory;
    private final LegacyVoterDetector legacyVoterDetector;
    private final Consumer<StartupException> fatal;
    private final ScheduledExecutorService thread;
    private volatile NodeIdentity identity;

    /** The nodes' addresses as last read from the catalog. */
    private @Nullable Map<String, HostPort> catalogAddresses;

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
        Periodic.withDelay(thread, "membership", PERIOD_MILLIS, PERIOD_MILLIS, this::reconcile);
    }

    /** The addresses of the cluster's nodes, by {@linkplain PeerIds peer id}. Thread-safe. */
    public Map<String, HostPort> nodes() {
        return identity.peers();
    }

    /**
     * The membership according to the catalog at one moment.
     *
     * @param expected the hosts from which new nodes may join
     * @param replicas a value of {@link Replicas}
     * @param formed whether all initial nodes are registered; before that, a node that is missing
     *     from the catalog has not been removed
     */
    private record Plan(
            List<String> expected, List<KnownNode> nodes, int replicas, boolean formed) {
        static Plan of(GroupState catalog) {
            // Read the hosts first: a joining node moves from the hosts to the nodes.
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

    private void reconcile() {
        try {
            GroupReplica catalog = raft.replicas().get(0);
            Plan localPlan = Plan.of(catalog.state());
            updateAddresses(localPlan, catalog.hasAppliedTerm());
            for (GroupReplica replica : raft.replicas()) {
                if (replica.leading()) {
                    observe(replica);
                }
            }
            // First-release nodes cannot be learners: they exit, or meet unknown commands.
            boolean allCanLearn = catalog.state().knowsMembers();
            for (GroupReplica replica : raft.replicas()) {
                if (allCanLearn && replica.leading() && next(replica, localPlan) != null) {
                    change(replica);
                }
            }
            if (catalog.leading()) {
                forgetRemovedNodes(catalog, localPlan);
            }
            stopIfRemoved(localPlan);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (IOException | IllegalStateException e) { // Ratis throws the latter if a term ends
            LOG.debug("a membership change failed; retrying", e);
        }
    }

    /**
     * Updates and persists the addresses of all nodes. An address that the catalog held before this
     * start does not override one at which the peer has answered since.
     *
     * @param current false while this node's replica of the catalog may be behind
     */
    private void updateAddresses(Plan plan, boolean current) {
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
        if (catalogAddresses == null) {
            moved.keySet().removeIf(peer -> raft.address(peer) != null);
        } else {
            moved.entrySet().removeAll(catalogAddresses.entrySet());
        }
        catalogAddresses = found;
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
                replica.group(), raft.wantedGroups(), plan.nodes(), voters(replica, plan));
    }

    /** During an upgrade, a group that has three voters by default keeps three. */
    private int voters(GroupReplica replica, Plan plan) {
        boolean growsByDefault =
                plan.replicas() == Replicas.UNSET
                        && replica.group() != GroupState.CATALOG_GROUP
                        && plan.staying().size() >= Replicas.DEFAULT_VOTERS
                        && replica.peers().voters().size() < Replicas.DEFAULT_VOTERS;
        return growsByDefault && legacyVoterDetector.possible()
                ? LegacyVoterDetector.VOTERS
                : Replicas.voters(plan.replicas());
    }

    /**
     * The catalog promotes a node last, once the other groups have no change in progress that needs
     * a quorum of their old voters. Operators check the catalog's voters before they stop the next
     * node. A leaving leader does not wait: see {@link #staying}.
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
     * The nodes that should remain in a group. The catalog keeps a leaving node until no other
     * group has it, because the node must learn that it has to transfer its leaderships. Only
     * another node can tell when that is: a group need not send a node the entry that removes it.
     * So a leaving leader transfers the catalog first.
     *
     * <p>A new node enters the catalog first, from which it learns that groups were added. Adding
     * it to a group that it has not created would block this thread, which may be the one that has
     * to add it to the catalog.
     */
    private List<String> staying(GroupReplica replica, Plan plan) {
        List<String> staying = new ArrayList<>(plan.staying());
        if (replica.group() == GroupState.CATALOG_GROUP) {
            plan.nodes().stream()
                    .filter(KnownNode::leaving)
                    .map(PeerIds::of)
                    .filter(peer -> !peer.equals(identity.peerId()) && !hasLeftOthers(peer))
                    .forEach(staying::add);
        } else {
            GroupPeers here = replica.peers();
            GroupPeers catalog = raft.replicas().get(GroupState.CATALOG_GROUP).peers();
            staying.removeIf(peer -> !here.has(peer) && !catalog.has(peer));
        }
        return staying;
    }

    private boolean hasLeftOthers(String peer) {
        return raft.replicas().stream()
                .filter(other -> other.group() != GroupState.CATALOG_GROUP)
                .map(GroupReplica::peers)
                .allMatch(in -> in.settled() && !in.has(peer));
    }

    /**
     * Changes a group, but only on the basis of a linearizable read of the catalog. Steps follow
     * each other at once, so that the group has an even number of voters only briefly.
     */
    private void change(GroupReplica replica) throws InterruptedException, IOException {
        Plan plan;
        try {
            plan = raft.replicas().get(0).read(Plan::of).get(READ_SECONDS, TimeUnit.SECONDS);
        } catch (ExecutionException | TimeoutException e) {
            throw new IOException("the catalog does not answer", e);
        }
        updateAddresses(plan, true);
        boolean changed = step(replica, plan);
        if (changed && replica.peers().voters().size() % 2 == 0) {
            step(replica, plan);
        }
    }

    /** Takes the next step, and returns whether there was one. */
    private boolean step(GroupReplica replica, Plan plan) throws IOException {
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
        return next != null;
    }

    /**
     * Deletes a leaving node from the catalog once it is in no group, including the catalog group.
     */
    private void forgetRemovedNodes(GroupReplica catalog, Plan plan) {
        for (KnownNode node : plan.nodes()) {
            String peer = PeerIds.of(node);
            if (node.leaving()
                    && raft.replicas().stream()
                            .map(GroupReplica::peers)
                            .allMatch(in -> in.settled() && !in.has(peer))) {
                LOG.info("node {} has left the cluster", node.record().id());
                var unused =
                        catalog.submit(
                                new ForgetNodeCommand(
                                        node.record().id(), node.record().incarnation()));
            }
        }
    }

    /**
     * Stops this node if it was removed. The groups no longer contact a removed node, so it asks
     * its peers whenever it is marked as leaving, or a group has no leader or is closed.
     */
    private void stopIfRemoved(Plan plan) {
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
