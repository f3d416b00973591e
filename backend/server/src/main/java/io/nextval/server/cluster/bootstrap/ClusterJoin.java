package io.nextval.server.cluster.bootstrap;

import io.nextval.server.cluster.directory.NodeIdentity;
import io.nextval.server.command.value.NodeRecord;
import io.nextval.server.config.HostPort;
import io.nextval.server.config.StartupException;
import io.nextval.server.config.TimingProfile;
import io.nextval.server.consensus.peers.PeerClient;
import io.nextval.server.consensus.peers.PeerIds;
import io.nextval.server.security.tls.ServerTls;
import io.nextval.server.security.tls.TlsFailures;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.util.Collection;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * The client with which a new node joins an existing cluster. Called by the thread that starts the
 * node; blocks.
 *
 * <p>The node asks a member for the cluster's id and groups ({@link #find}), creates the groups as
 * a learner, and requests admission ({@link #admit}). The catalog records the node. The group
 * leaders then add it, and promote it to voter once it has caught up.
 */
public final class ClusterJoin implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ClusterJoin.class);
    private static final long ASK_AGAIN_MILLIS = TimingProfile.shortened(500);

    private final PeerClient client;
    private final Map<String, HostPort> nodes = new TreeMap<>();
    private final BooleanSupplier stopped;

    /** Why the last attempt failed, for the log. */
    private String lastProblem = "an answer";

    /**
     * @param addresses Raft addresses of nodes of the cluster
     * @param stopped cancels a wait
     */
    public ClusterJoin(Collection<HostPort> addresses, ServerTls tls, BooleanSupplier stopped) {
        addresses.forEach(address -> nodes.put("node at " + address, address));
        this.client = PeerClient.asking(nodes, tls);
        this.stopped = stopped;
    }

    /** A request to one node; returns null if it must be repeated. */
    private interface Question<T> {
        @Nullable T ask(String node) throws IOException;
    }

    /**
     * Waits until a node reports which cluster it belongs to.
     *
     * @param record this node's record
     * @return this node's identity in the cluster; null if cancelled
     */
    public @Nullable NodeIdentity find(NodeRecord record) {
        return ask(
                record,
                node -> {
                    NodeIntroduction introduction =
                            NodeIntroduction.parse(
                                    client.question(node, NodeIntroduction.QUESTION));
                    if (introduction.cluster() == null) {
                        lastProblem = "the " + node + " does not belong to a cluster yet";
                        return null;
                    }
                    String release = OldPeers.releaseOf(client, node);
                    if (OldPeers.isTooOld(release)) {
                        throw new StartupException(
                                StartupException.EXIT_DATA,
                                OldPeers.refusal("the " + node, release));
                    }
                    Map<String, HostPort> all = new TreeMap<>(introduction.nodes());
                    all.put(
                            PeerIds.joined(record.id(), record.incarnation()),
                            HostPort.parse(record.raftAddress()));
                    return NodeIdentity.create(
                            record.id(),
                            record.incarnation(),
                            introduction.cluster(),
                            introduction.groups(),
                            all,
                            true);
                });
    }

    /**
     * Waits until the cluster admits or refuses this node.
     *
     * @return the reason for a refusal; empty if admitted; null if cancelled
     */
    public @Nullable String admit(NodeRecord record, String zone) {
        return ask(
                record,
                node -> {
                    String answer =
                            client.question(node, ControlRequestHandler.admit(record, zone));
                    if (answer.startsWith(ControlRequestHandler.LATER)) {
                        lastProblem =
                                "the "
                                        + node
                                        + " reports that the cluster is not ready:"
                                        + answer.substring(ControlRequestHandler.LATER.length());
                        return null;
                    }
                    return answer.equals(ControlRequestHandler.YES) ? "" : answer;
                });
    }

    private <T> @Nullable T ask(NodeRecord record, Question<T> question) {
        long reportAt = System.nanoTime() + TimeUnit.SECONDS.toNanos(5);
        while (!stopped.getAsBoolean()) {
            for (String node : nodes.keySet()) {
                try {
                    T answer = question.ask(node);
                    if (answer != null) {
                        return answer;
                    }
                } catch (IOException e) {
                    LOG.debug("the {} did not answer", node, e);
                    lastProblem =
                            TlsFailures.isRefusedCertificate(e)
                                    ? refusedCertificate(node, record)
                                    : "the " + node + " does not answer (" + e.getMessage() + ")";
                }
            }
            if (System.nanoTime() - reportAt > 0) {
                LOG.warn("still waiting to join the cluster: {}", lastProblem);
                reportAt = System.nanoTime() + TimeUnit.SECONDS.toNanos(30);
            }
            try {
                TimeUnit.MILLISECONDS.sleep(ASK_AGAIN_MILLIS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return null;
            }
        }
        return null;
    }

    private static String refusedCertificate(String node, NodeRecord record) {
        return "the "
                + node
                + " refuses the certificate of this node. Run ALTER CLUSTER ADD HOST '"
                + HostPort.parse(record.raftAddress()).host()
                + "' on the cluster; if that does not help, the log of that node gives the reason";
    }

    @Override
    public void close() {
        client.close();
    }
}
