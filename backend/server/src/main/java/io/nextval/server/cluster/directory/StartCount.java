package io.nextval.server.cluster.directory;

import io.nextval.server.command.StartNodeCommand;
import io.nextval.server.consensus.peers.PeerClient;
import io.nextval.server.consensus.raft.RaftNode;
import io.nextval.server.state.view.KnownNode;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;

/**
 * Counts the starts of a node, both in its data directory and in the catalog, to detect copies of
 * the directory. Once the original has been restarted, a copy has a lower count than the catalog.
 * If a copy runs beside the original, the catalog's count exceeds the original's.
 *
 * <p>The directory stores each count before the node reports it, so the catalog's count never
 * exceeds that of the directory that was started last. A start is counted only once the catalog has
 * a leader to report it to, so a stale directory does not catch up through repeated starts in
 * isolation.
 */
public final class StartCount {
    private static final Logger LOG = LoggerFactory.getLogger(StartCount.class);
    private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final DataDirectory directory;
    private final String id;
    private final UUID incarnation;
    private final UUID start = UUID.randomUUID();
    private volatile long starts;
    private boolean counted;
    private boolean reported;
    private long reportNotBefore = System.nanoTime();

    public StartCount(DataDirectory directory, NodeIdentity identity) {
        this.directory = directory;
        this.id = identity.id();
        this.incarnation = identity.incarnation();
        this.starts = identity.starts();
    }

    /**
     * The starts of a data directory, according to this node's replica of the catalog. Thread-safe.
     */
    public static long known(RaftNode raft, String incarnation) {
        return nodes(raft).stream()
                .filter(node -> node.record().incarnation().toString().equals(incarnation))
                .mapToLong(KnownNode::starts)
                .findFirst()
                .orElse(0);
    }

    private static List<KnownNode> nodes(RaftNode raft) {
        return raft.replicas().get(0).state().knownNodes();
    }

    /**
     * Why a catalog with this count shows that the directory is stale; empty if it does not.
     * Thread-safe.
     */
    public String objection(long known) {
        long counts = starts;
        return known > counts
                ? "it records " + counts + " starts, but the cluster has recorded " + known
                : "";
    }

    /**
     * Compares the count with the catalog's, and reports this start to the catalog's leader until
     * that has answered. Call it periodically, from one thread.
     *
     * @return what is wrong with the directory; empty if nothing
     */
    public String check(RaftNode raft) {
        String objection = objection(known(raft, incarnation.toString()));
        boolean due =
                !reported
                        && nodes(raft).size() > 1
                        && nodes(raft).stream()
                                .anyMatch(n -> n.record().incarnation().equals(incarnation))
                        && !raft.replicas().get(0).leaderHint().isEmpty()
                        && System.nanoTime() - reportNotBefore >= 0;
        return objection.isEmpty() && due ? report(raft) : objection;
    }

    /** Whether the catalog's leader has answered the report. For the thread of {@link #check}. */
    public boolean isReported() {
        return reported;
    }

    /** Reports this start. The leader accepts the command only if all nodes can read it. */
    private String report(RaftNode raft) {
        if (!counted) {
            long next = starts + 1;
            directory.update(identity -> identity.withStarts(next));
            starts = next;
            counted = true;
        }
        try (PeerClient client = raft.peerClient()) {
            String refusal = client.tell(new StartNodeCommand(id, incarnation, starts, start));
            reported = true;
            return refusal.isEmpty() ? "" : "another copy of it was started as well";
        } catch (IOException e) {
            LOG.debug("cannot record this start in the catalog; retrying", e);
            reportNotBefore = System.nanoTime() + RETRY_NANOS;
            return "";
        }
    }
}
