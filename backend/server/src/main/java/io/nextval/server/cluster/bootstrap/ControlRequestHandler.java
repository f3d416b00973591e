package io.nextval.server.cluster.bootstrap;

import io.nextval.server.cluster.directory.NodeIdentity;
import io.nextval.server.cluster.health.HeartbeatCodec;
import io.nextval.server.cluster.peers.PeerStatusExchange;
import io.nextval.server.cluster.transaction.ExportPoll;
import io.nextval.server.command.AdmitNodeCommand;
import io.nextval.server.command.Batch;
import io.nextval.server.command.BatchCodec;
import io.nextval.server.command.ClusterVersion;
import io.nextval.server.command.Command;
import io.nextval.server.command.value.NodeRecord;
import io.nextval.server.config.Auth;
import io.nextval.server.config.HostPort;
import io.nextval.server.consensus.peers.PeerClient;
import io.nextval.server.consensus.peers.PeerRequests;
import io.nextval.server.consensus.raft.GroupReplica;
import io.nextval.server.security.tls.ServerTls;
import io.nextval.server.state.value.Answer;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * Answers the control requests that nodes exchange outside the Raft groups: introduction,
 * admission, removal check, stale directory check, export check and status. Thread-safe; may block
 * for a few seconds.
 */
public final class ControlRequestHandler implements UnaryOperator<String> {
    private static final Logger LOG = LoggerFactory.getLogger(ControlRequestHandler.class);
    private static final String ADMIT = "admit ";
    private static final String REMOVED = "removed ";

    /** The positive reply, such as to an admission request. */
    public static final String YES = "yes";

    static final String NO = "no";

    /** The reply if the request cannot be answered yet; a reason may follow. */
    public static final String LATER = "later";

    private static final int WAIT_SECONDS = 3;
    private static final long VERSION_MILLIS = 1_500;

    private final Supplier<NodeIntroduction> introduction;
    private final List<GroupReplica> groups;
    private final UnaryOperator<String> staleCheck;
    private final UnaryOperator<String> status;
    private final ServerTls tls;
    private final Auth auth;

    /**
     * @param groups this node's replicas; empty while it belongs to no cluster
     * @param staleCheck answers the requests of a peer's {@link StaleDataDirectoryGuard}
     * @param status answers the requests of a peer's {@link PeerStatusExchange}
     * @param auth how this node authenticates clients
     */
    public ControlRequestHandler(
            Supplier<NodeIntroduction> introduction,
            List<GroupReplica> groups,
            UnaryOperator<String> staleCheck,
            UnaryOperator<String> status,
            ServerTls tls,
            Auth auth) {
        this.auth = auth;
        this.tls = tls;
        this.introduction = introduction;
        this.groups = groups;
        this.staleCheck = staleCheck;
        this.status = status;
    }

    /** Builds the request of a node that wants to join. */
    static String admit(NodeRecord node, String zone) {
        Batch batch = new Batch(0, List.of(new AdmitNodeCommand(node, zone)));
        return ADMIT + Base64.getEncoder().encodeToString(BatchCodec.encode(batch));
    }

    /** Builds the request with which a node asks whether it was removed. */
    static String removed(NodeIdentity node) {
        return REMOVED + node.clusterId() + " " + node.incarnation();
    }

    @Override
    public String apply(String question) {
        if (question.equals(NodeIntroduction.QUESTION)) {
            return introduction.get().toText();
        } else if (question.equals(AuthCheck.QUESTION)) {
            return auth.name();
        } else if (PeerStatusExchange.isStatusRequest(question)) {
            return status.apply(question);
        } else if (groups.isEmpty()) {
            return LATER;
        } else if (question.startsWith(StaleDataDirectoryGuard.QUESTION)) {
            return staleCheck.apply(question);
        } else if (question.startsWith(ExportPoll.QUESTION)) {
            return ExportPoll.answer(question, introduction.get().id(), groups);
        } else if (question.startsWith(REMOVED)) {
            String[] words = question.substring(REMOVED.length()).split(" ", -1);
            boolean ours = words[0].equals(String.valueOf(introduction.get().cluster()));
            return ours && groups.get(0).state().removed(UUID.fromString(words[1])) ? YES : NO;
        } else if (question.startsWith(ADMIT)) {
            byte[] bytes = Base64.getDecoder().decode(question.substring(ADMIT.length()));
            List<Command> commands = BatchCodec.decode(ByteBuffer.wrap(bytes)).commands();
            if (commands.size() == 1 && commands.get(0) instanceof AdmitNodeCommand admission) {
                return admit(admission);
            }
        }
        throw new IllegalArgumentException("unknown question");
    }

    private String admit(AdmitNodeCommand command) {
        try {
            Map<String, Integer> older = groups.get(0).heldBackBy(command);
            if (!older.isEmpty()) {
                return LATER + " it admits no node while " + ClusterVersion.describe(older);
            }
            // The nodes learn new addresses only once the slots exist. The bootstrap would wait
            // for ever for the heartbeat of a node that was admitted earlier.
            if (groups.get(0).state().slots().isEmpty()) {
                return LATER + " it is new, and has not assigned its slots yet";
            }
            int version = versionOf(command.node());
            if (version == ClusterVersion.UNKNOWN) {
                return LATER + " it cannot reach this node at " + command.node().raftAddress();
            } else if (version
                    < Math.max(ClusterVersion.V0_5, groups.get(0).state().clusterVersion())) {
                return "this node runs an older release than the cluster, and could not read its log; install the release of the other nodes";
            }
            String refusal = auth == Auth.TRUST ? "" : checkAuth(command.node());
            if (!refusal.isEmpty()) {
                return refusal;
            }
            Answer answer = groups.get(0).submit(command).get(WAIT_SECONDS, TimeUnit.SECONDS);
            return answer instanceof Answer.Rejected no ? PeerRequests.text(no) : YES;
        } catch (ExecutionException | TimeoutException e) {
            LOG.debug("{} could not be admitted yet", command.node().id(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return LATER + " its catalog has no leader that answers";
    }

    /** Returns the reply to a node that may have weaker authentication; empty if it has not. */
    private String checkAuth(NodeRecord node) throws InterruptedException {
        try (PeerClient client =
                PeerClient.asking(Map.of(node.id(), HostPort.parse(node.raftAddress())), tls)) {
            Auth theirs =
                    AuthCheck.parse(
                            client.questioned(node.id(), AuthCheck.QUESTION, VERSION_MILLIS).get());
            // Not a refusal: during a rolling upgrade, a member of the node's own release admits
            // it.
            return theirs == null
                    ? LATER
                            + " this node runs an older release, which does not report its setting auth; install the release of the other nodes"
                    : AuthCheck.refusal(theirs, introduction.get().id(), auth);
        } catch (ExecutionException e) {
            LOG.debug("{} does not report its authentication method", node.id(), e);
            return LATER + " it cannot reach this node at " + node.raftAddress();
        }
    }

    /** Asks a node for its version. All releases before 0.5.0 count as 0.4.0. */
    private int versionOf(NodeRecord node) throws InterruptedException {
        try (PeerClient client =
                PeerClient.asking(Map.of(node.id(), HostPort.parse(node.raftAddress())), tls)) {
            String answer =
                    client.questioned(node.id(), PeerStatusExchange.HEARTBEAT, VERSION_MILLIS)
                            .get();
            return HeartbeatCodec.decode(answer.substring(answer.indexOf(' ') + 1))
                    .heartbeat()
                    .version();
        } catch (IllegalArgumentException e) {
            return ClusterVersion.V0_4; // its heartbeat is missing or incomplete
        } catch (ExecutionException e) {
            LOG.debug("{} does not report its version", node.id(), e);
            return ClusterVersion.UNKNOWN;
        }
    }
}
