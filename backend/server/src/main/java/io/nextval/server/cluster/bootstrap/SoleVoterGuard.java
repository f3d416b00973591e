package io.nextval.server.cluster.bootstrap;

import io.nextval.server.cluster.directory.NodeIdentity;
import io.nextval.server.config.TimingProfile;
import io.nextval.server.consensus.peers.PeerIds;
import io.nextval.server.consensus.raft.GroupReplica;
import io.nextval.server.consensus.transport.NoticeSender;
import io.nextval.server.state.GroupState;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiPredicate;
import java.util.function.BooleanSupplier;

/**
 * Stops a node that is its own quorum when a cluster that it was part of still lists it as a
 * member. Such a node has lost its data directory and founded a new cluster, or runs from a copy
 * that is older than the cluster's growth. Either way it knows no peer that it could ask.
 * Thread-safe.
 *
 * <p>The other nodes keep sending {@linkplain NoticeSender notices} to its address. A sole voter
 * listens for them before it serves, and stops at any later one too.
 *
 * <p><b>Why no healthy node stops.</b> A sole voter has every committed entry, so its catalog lists
 * each node that was ever admitted, as a member or as removed. A notice counts only if it names a
 * data directory that is neither, according to a linearizable read. A notice from another cluster
 * must also be addressed to this node's name. A recovered cluster lists the nodes of the lost one
 * as removed, so they cannot stop it.
 */
public final class SoleVoterGuard {
    private static final Logger LOG = LoggerFactory.getLogger(SoleVoterGuard.class);

    /**
     * The wait after the port is bound: a peer may just have begun an attempt that has to time out.
     */
    private static final long BOUND_MILLIS =
            TimingProfile.shortened(NoticeSender.ANSWER_MILLIS + 2 * NoticeSender.PERIOD_MILLIS);

    private static final long OPEN_MILLIS_MIN = 2 * NoticeSender.PERIOD_MILLIS;
    private static final long OPEN_MILLIS_MAX = 3_000;

    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(10);
    private static final int SENDERS_MAX = 64;

    private final long boundNanos = System.nanoTime();
    private volatile long openNanos = boundNanos;
    private final BiPredicate<GroupState, UUID> knows;

    /** The latest notice of each sender that has not been checked yet. */
    private final Map<String, MemberNotice> pending = new ConcurrentHashMap<>();

    /**
     * Create it as soon as the Raft port is bound.
     *
     * @param knows whether the catalog lists a data directory, as a member or as removed
     */
    public SoleVoterGuard(BiPredicate<GroupState, UUID> knows) {
        this.knows = knows;
    }

    /** Whether the catalog lists a data directory, as a member or as removed. */
    public static boolean catalogKnows(GroupState catalog, UUID directory) {
        return catalog.removed(directory)
                || catalog.knownNodes().stream()
                        .anyMatch(node -> node.record().incarnation().equals(directory));
    }

    /** Keeps a notice for the next {@link #objection}. Never blocks. */
    public void received(MemberNotice notice) {
        if (pending.size() < SENDERS_MAX) {
            pending.put(notice.sender(), notice);
        }
    }

    /** Records that the Raft port accepts connections now. */
    public void opened() {
        openNanos = System.nanoTime();
    }

    /**
     * Waits until every running peer has had the time to send a notice, if this node is the only
     * voter. Blocks.
     *
     * @param stopped cancels the wait
     * @return as {@link #objection}
     */
    public @Nullable MemberNotice listen(
            NodeIdentity identity, GroupReplica catalog, BooleanSupplier stopped) {
        long openMillis =
                TimingProfile.shortened(
                        waitAfterOpening(TimeUnit.NANOSECONDS.toMillis(openNanos - boundNanos)));
        while (isSoleVoter(identity, catalog) && !stopped.getAsBoolean()) {
            boolean over =
                    hasElapsed(boundNanos, BOUND_MILLIS) && hasElapsed(openNanos, openMillis);
            MemberNotice objection = objection(identity, catalog);
            if (objection != null || (over && pending.isEmpty())) {
                return objection;
            }
            LockSupport.parkNanos(POLL_NANOS);
        }
        return null;
    }

    /**
     * The wait in milliseconds after the groups are opened, before which no connection is read. A
     * node that was slow to open them, as on an overloaded machine, is also slow to read its first
     * connection.
     */
    static long waitAfterOpening(long openingMillis) {
        return Math.max(OPEN_MILLIS_MIN, Math.min(OPEN_MILLIS_MAX, openingMillis));
    }

    private static boolean hasElapsed(long sinceNanos, long millis) {
        return System.nanoTime() - sinceNanos >= TimeUnit.MILLISECONDS.toNanos(millis);
    }

    /** Returns a notice that requires this node to stop, or null. May block to read the catalog. */
    public @Nullable MemberNotice objection(NodeIdentity identity, GroupReplica catalog) {
        for (MemberNotice notice : List.copyOf(pending.values())) {
            try {
                if (isSoleVoter(identity, catalog)
                        && objects(notice, identity, catalog.state())
                        && catalog.read(state -> objects(notice, identity, state)).join()) {
                    return notice;
                }
                pending.remove(notice.sender(), notice);
            } catch (CompletionException e) {
                LOG.debug("the catalog cannot be read yet", e);
                return null;
            }
        }
        return null;
    }

    private boolean objects(MemberNotice notice, NodeIdentity identity, GroupState catalog) {
        if (notice.cluster().equals(identity.clusterId())) {
            return notice.directories().stream()
                    .anyMatch(id -> !id.equals(identity.incarnation()) && !knows.test(catalog, id));
        }
        return PeerIds.node(notice.receiver()).equals(identity.id())
                && !knows.test(catalog, notice.directories().get(0));
    }

    static boolean isSoleVoter(NodeIdentity identity, GroupReplica catalog) {
        return catalog.peers().voters().equals(List.of(identity.peerId()));
    }
}
