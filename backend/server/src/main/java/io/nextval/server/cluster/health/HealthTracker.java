package io.nextval.server.cluster.health;

import static java.util.Objects.requireNonNull;

import io.nextval.server.cluster.health.Heartbeat.Connectivity;
import io.nextval.server.cluster.health.NodeHealth.Contact;
import io.nextval.server.consensus.peers.PeerIds;
import io.nextval.server.state.GroupState;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Builds a node's {@link ClusterHealth} and {@link Heartbeat} from its observations and the
 * heartbeats of its peers. The caller passes the time in. Not thread-safe.
 *
 * <p><b>Connectivity.</b> A node is partially partitioned if it lacks a connection to or from a
 * node that serves clients. That it cannot reach a peer proves nothing, because the peer may be
 * down; another peer must report that it reaches that one. On overloaded nodes heartbeats come
 * late, and transfers would add to the load. So after any late heartbeat, a node waits several
 * times as long before it concludes that a connection is missing.
 *
 * <p><b>Hold-off.</b> Without its groups a node may look healthy again, and would get them back. So
 * a slow disk or a partial partition as a leader starts a hold-off, in which the node takes a group
 * only if that is urgent. The hold-off doubles with each relapse, so an intermittent fault soon
 * moves nothing.
 */
public final class HealthTracker {
    private static final int HOLD_OFF_DOUBLINGS = 4;

    /** A fault of this node, which counts once it has lasted. */
    private static final class Fault {
        private boolean present;
        private long sinceNanos;

        boolean confirmed(boolean observed, long patienceNanos, long nowNanos) {
            sinceNanos = observed && present ? sinceNanos : nowNanos;
            present = observed;
            return observed && nowNanos - sinceNanos >= patienceNanos;
        }
    }

    /** A peer's latest heartbeat and its time; at first, the time since when it is asked. */
    private record Heard(Heartbeat heartbeat, long nanos, boolean answered) {}

    /** What this node has observed of a group in one term as its leader. */
    private record Leadership(long term, long sinceNanos, FailureDetector detector) {}

    private final String self;
    private final long replaceVoterNanos;
    private final Map<String, Heard> heard = new HashMap<>();
    private final Map<Integer, Leadership> leaderships = new HashMap<>();

    /** For each group, the other node that was last seen to lead it. */
    private final Map<Integer, String> otherLeaders = new HashMap<>();

    private final List<GroupLoad> loads = new ArrayList<>();
    private final List<TrafficMeter> meters = new ArrayList<>();
    private final Fault slow = new Fault();
    private final Fault partial = new Fault();
    private final Fault cutOff = new Fault();

    private Heartbeat own;
    private boolean stopping;
    private boolean faulty;
    private int relapses;
    private long faultyNanos;
    private long strainedUntilNanos;

    /**
     * @param self this node's id
     * @param starting its version and heap
     * @param replaceVoterNanos how long a voter may be away before it counts as dead
     */
    public HealthTracker(String self, Heartbeat starting, long replaceVoterNanos) {
        this.self = self;
        this.own = starting;
        this.replaceVoterNanos = replaceVoterNanos;
    }

    public void received(String node, Heartbeat heartbeat, long nowNanos) {
        Heard before = heard.put(node, new Heard(heartbeat, nowNanos, true));
        if (before != null
                && before.answered()
                && nowNanos - before.nanos() >= 3 * Timing.HEARTBEAT) {
            strainedUntilNanos = nowNanos + Timing.STRAIN;
        }
    }

    /** Records that this node is shutting down. */
    public void stop() {
        stopping = true;
    }

    /** This node's heartbeat as of the latest observation. */
    public Heartbeat heartbeat() {
        return own;
    }

    public ClusterHealth observe(Observation seen, long nowNanos) {
        List<GroupHealth> groups = new ArrayList<>();
        for (Observation.Replica replica : seen.replicas()) {
            groups.add(group(groups.size(), replica, nowNanos));
        }
        Map<String, NodeHealth> nodes = new TreeMap<>();
        heard.keySet().retainAll(seen.peers());
        for (String peer : seen.peers()) {
            Heard last =
                    heard.computeIfAbsent(peer, id -> new Heard(Heartbeat.NONE, nowNanos, false));
            Contact recent = last.answered() ? Contact.RESPONSIVE : Contact.AWAITED;
            boolean silent = nowNanos - last.nanos() >= Timing.PATIENCE;
            nodes.put(peer, new NodeHealth(silent ? Contact.SILENT : recent, last.heartbeat()));
        }
        nodes.put(self, new NodeHealth(Contact.RESPONSIVE, assess(seen, nodes, groups, nowNanos)));
        return new ClusterHealth(
                self, nodes, groups, seen.diskOverdue(), seen.differs(), seen.createdGroups());
    }

    private GroupHealth group(int number, Observation.Replica replica, long nowNanos) {
        if (number == loads.size()) {
            loads.add(new GroupLoad());
            meters.add(new TrafficMeter());
        }
        GroupLoad load = loads.get(number);
        load.observe(replica.counts().commands(), replica.keepsUp(), nowNanos);
        GroupHealth.Followers followers = GroupHealth.Followers.NONE;
        boolean tenured = false;
        boolean replacesLostLeader = false;
        String leader = replica.leader().equals(self) ? "" : replica.leader();
        if (replica.leading()) {
            Leadership leadership = leaderships.get(number);
            if (leadership == null || leadership.term() != replica.term()) {
                leadership =
                        new Leadership(
                                replica.term(),
                                nowNanos,
                                new FailureDetector(replaceVoterNanos, nowNanos));
                leaderships.put(number, leadership);
            }
            List<String> peers = new ArrayList<>(replica.peers().voters());
            peers.addAll(replica.peers().learners());
            peers.removeIf(peer -> PeerIds.node(peer).equals(self));
            followers = leadership.detector().observe(peers, replica.following(), nowNanos);
            tenured = nowNanos - leadership.sinceNanos() >= Timing.TENURE;
            String previous = otherLeaders.get(number);
            replacesLostLeader = previous != null && !replica.following().contains(previous);
            leader = self;
        } else if (!leader.isEmpty()) {
            otherLeaders.put(number, leader);
        }
        return new GroupHealth(
                number,
                replica.peers(),
                leader,
                replica.keepsUp(),
                followers,
                tenured,
                replacesLostLeader,
                load.smoothed(),
                load.latest(),
                meters.get(number).observe(replica, load.smoothed(), nowNanos),
                GroupHealth.Contents.of(replica.state()));
    }

    /** Updates this node's heartbeat, and returns it with only the confirmed faults. */
    private Heartbeat assess(
            Observation seen,
            Map<String, NodeHealth> peers,
            List<GroupHealth> groups,
            long nowNanos) {
        Set<String> reaches = new HashSet<>();
        Set<String> serving = new HashSet<>();
        peers.forEach(
                (id, peer) -> {
                    if (peer.responsive()) {
                        reaches.add(id);
                        if (peer.heartbeat().reachesMajority()) {
                            serving.add(id);
                        }
                    }
                });
        Set<Integer> ready = new HashSet<>();
        boolean leads = false;
        for (GroupHealth group : groups) {
            leads |= group.leader().equals(self);
            reaches.addAll(group.followers().following()); // Its heartbeat may only be late.
            if (!seen.diskOverdue()
                    && !seen.differs()
                    && group.keepsUp()
                    && reachesQuorum(group, reaches)) {
                ready.add(group.number());
            }
        }
        Set<String> silent = new HashSet<>(peers.keySet());
        boolean strained = nowNanos < strainedUntilNanos;
        long silence = (strained ? 3 : 1) * Timing.PATIENCE;
        silent.removeIf(
                id ->
                        reaches.contains(id)
                                || nowNanos - requireNonNull(heard.get(id)).nanos() < silence);
        boolean majority = isMajority(reaches.size() + 1, peers.size() + 1);
        String catalogLeader = groups.get(GroupState.CATALOG_GROUP).leader();
        boolean isSlow = seen.slowDisk() || seen.diskOverdue();
        boolean isPartial = lacksConnection(peers, silent);
        boolean isCutOff =
                isPartial && !catalogLeader.equals(self) && !reaches.contains(catalogLeader);

        boolean staysSlow = slow.confirmed(isSlow, Timing.PATIENCE, nowNanos);
        long patience = (strained && !faulty ? 2 : 1) * Timing.PATIENCE;
        boolean staysPartial = partial.confirmed(isPartial, patience, nowNanos);
        Connectivity confirmed =
                connectivity(staysPartial, cutOff.confirmed(isCutOff, patience, nowNanos));
        boolean recovering =
                holdOff((staysSlow && !seen.diskOverdue()) || staysPartial, leads, nowNanos);
        own =
                Heartbeat.builder(own.version(), own.heapBytes())
                        .stopping(stopping)
                        .connectivity(connectivity(isPartial, isCutOff))
                        .slowDisk(isSlow)
                        .warm(seen.warm())
                        .recovering(recovering)
                        .ready(ready)
                        .reachesMajority(majority)
                        .serving(serving)
                        .silent(silent)
                        .processors(seen.processors())
                        .build();
        return own.withConfirmedFaults(confirmed, staysSlow);
    }

    private static Connectivity connectivity(boolean isPartial, boolean isCutOff) {
        return isCutOff
                ? Connectivity.CUT_OFF
                : isPartial ? Connectivity.PARTIAL : Connectivity.FULL;
    }

    private boolean lacksConnection(Map<String, NodeHealth> peers, Set<String> silent) {
        for (NodeHealth peer : peers.values()) {
            Heartbeat reported = peer.heartbeat();
            boolean missesThisNode = reported.reachesMajority() && reported.silent().contains(self);
            if (peer.responsive()
                    && (missesThisNode || !Collections.disjoint(reported.serving(), silent))) {
                return true;
            }
        }
        return false;
    }

    private boolean reachesQuorum(GroupHealth group, Set<String> reaches) {
        int reached = 0;
        for (String voter : group.peers().voters()) {
            String id = PeerIds.node(voter);
            reached += id.equals(self) || reaches.contains(id) ? 1 : 0;
        }
        return isMajority(reached, group.peers().voters().size());
    }

    private static boolean isMajority(int some, int all) {
        return 2 * some > all;
    }

    /** Whether this node is in a hold-off. Relapses count until it has long been healthy. */
    private boolean holdOff(boolean hasFault, boolean leads, long nowNanos) {
        if (nowNanos - faultyNanos > Timing.HOLD_OFF << (HOLD_OFF_DOUBLINGS + 1)) {
            relapses = 0;
        }
        boolean counts = hasFault && (leads || inHoldOff(nowNanos));
        if (counts) {
            relapses += faulty ? 0 : 1;
            faultyNanos = nowNanos;
        }
        faulty = counts;
        return inHoldOff(nowNanos);
    }

    private boolean inHoldOff(long nowNanos) {
        return relapses > 0
                && nowNanos - faultyNanos
                        < Timing.backOff(Timing.HOLD_OFF, relapses, HOLD_OFF_DOUBLINGS);
    }
}
