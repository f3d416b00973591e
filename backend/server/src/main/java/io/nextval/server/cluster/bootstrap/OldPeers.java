package io.nextval.server.cluster.bootstrap;

import io.nextval.server.cluster.peers.PeerStatusExchange;
import io.nextval.server.config.ServerVersion;
import io.nextval.server.config.StartupException;
import io.nextval.server.consensus.peers.PeerClient;
import io.nextval.server.consensus.peers.PeerIds;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The peers whose release is too old to share a cluster with this one: no driver can talk to both.
 * Thread-safe.
 *
 * <p>{@link PeerInquiry} exchanges no votes with such a peer, and accepts no entries from it, so
 * that neither leads with the help of the other. To Raft, that is a loss of messages. It changes no
 * configuration and no quorum, so it can cost availability, but never safety. A peer counts only
 * while the latest release that it has reported itself is old, so neither silence nor old data
 * keeps a node out.
 *
 * <p>If a majority of the nodes is old, this node stops, so that their cluster keeps serving.
 */
final class OldPeers {
    private static final Logger LOG = LoggerFactory.getLogger(OldPeers.class);
    private static final Pattern RELEASE = Pattern.compile("(?m)^version (\\S+)$");
    private static final Pattern TOO_OLD = Pattern.compile("0\\.[1-6]\\..*");
    private static final long ANSWER_MILLIS = 1_500;

    private final int nodes;
    private final Consumer<StartupException> stop;
    private final Map<String, String> releases = new ConcurrentHashMap<>();

    /**
     * @param nodes how many nodes the cluster has
     */
    OldPeers(int nodes, Consumer<StartupException> stop) {
        this.nodes = nodes;
        this.stop = stop;
    }

    /** Asks a node for its release. The result is empty if the node is starting, or silent. */
    static String releaseOf(PeerClient client, String node) {
        Matcher release =
                RELEASE.matcher(
                        client.questioned(node, PeerStatusExchange.HOW_ARE_YOU, ANSWER_MILLIS)
                                .exceptionally(silent -> "")
                                .join());
        return release.find() ? release.group(1) : "";
    }

    static boolean isTooOld(String release) {
        return TOO_OLD.matcher(release).matches();
    }

    static String refusal(String node, String release) {
        return "%s runs release %s, which cannot share a cluster with release %s; stop all nodes, upgrade them and start them, as docs/operate/upgrade.md describes"
                .formatted(node, release, ServerVersion.current());
    }

    /** Records the result of {@link #releaseOf}. */
    void reported(String peer, String release) {
        if (isTooOld(release)) {
            String refusal = refusal("node " + PeerIds.node(peer), release);
            if (releases.put(peer, release) == null) {
                LOG.error("{}", refusal);
            }
            if (releases.size() * 2 > nodes) {
                stop.accept(new StartupException(StartupException.EXIT_DATA, refusal));
            }
        } else if (!release.isEmpty()) {
            releases.remove(peer);
        }
    }

    boolean includes(String peer) {
        return releases.containsKey(peer);
    }
}
