package io.nextval.server.cluster.directory;

import io.nextval.server.command.StartNodeCommand;
import io.nextval.server.consensus.raft.PeerClient;
import io.nextval.server.consensus.raft.RaftNode;
import io.nextval.server.state.view.KnownNode;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;

/**
 * The starts of a node, counted in its data directory and in the catalog. A copy of the directory
 * counts fewer than the catalog once the original was started again, and a copy that runs beside
 * the original makes the catalog count more than the original does.
 *
 * <p>The directory has each number before the catalog is told of it, so the catalog never counts
 * more than the directory of the node that was started last. The number of a start that nobody was
 * told of is used again; so an old directory does not catch up by being started often.
 */
public final class StartCount {
    private static final Logger LOG = LoggerFactory.getLogger(StartCount.class);
    private static final long TELL_AGAIN_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final DataDirectory directory;
    private final String id;
    private final UUID incarnation;
    private final UUID start = UUID.randomUUID();
    private volatile long starts;
    private boolean counted;
    private boolean told;
    private long tellNotBefore = System.nanoTime();

    public StartCount(DataDirectory directory, NodeIdentity identity) {
        this.directory = directory;
        this.id = identity.id();
        this.incarnation = identity.incarnation();
        this.starts = identity.starts();
    }

    /** How many starts with a data directory this node's copy of the catalog counts. Any thread. */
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

    /** What a catalog that counts so many starts knows better; empty if nothing. Any thread. */
    public String objection(long known) {
        long counts = starts;
        return known > counts
                ? "it records " + counts + " starts, but the cluster has recorded " + known
                : "";
    }

    /**
     * Compares with the catalog, and tells its leader of this start until it knows. To be called
     * again and again, by one thread.
     *
     * @return what is wrong with the directory; empty if nothing
     */
    public String check(RaftNode raft) {
        String objection = objection(known(raft, incarnation.toString()));
        boolean tells =
                !told
                        && nodes(raft).size() > 1
                        && nodes(raft).stream()
                                .anyMatch(n -> n.record().incarnation().equals(incarnation))
                        && !raft.replicas().get(0).leaderHint().isEmpty()
                        && System.nanoTime() - tellNotBefore >= 0;
        return objection.isEmpty() && tells ? tell(raft) : objection;
    }

    /** The leader takes it only when all members can read it. */
    private String tell(RaftNode raft) {
        if (!counted) {
            long next = starts + 1;
            directory.update(identity -> identity.withStarts(next));
            starts = next;
            counted = true;
        }
        try (PeerClient client = raft.peerClient()) {
            String refusal = client.tell(new StartNodeCommand(id, incarnation, starts, start));
            told = true;
            return refusal.isEmpty() ? "" : "another copy of it was started as well";
        } catch (IOException e) {
            LOG.debug("cannot record this start in the catalog; retrying", e);
            tellNotBefore = System.nanoTime() + TELL_AGAIN_NANOS;
            return "";
        }
    }
}
