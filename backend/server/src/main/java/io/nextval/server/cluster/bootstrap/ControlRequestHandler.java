package io.nextval.server.cluster.bootstrap;

import io.nextval.server.cluster.directory.NodeIdentity;
import io.nextval.server.cluster.peers.PeerStatusExchange;
import io.nextval.server.command.Batch;
import io.nextval.server.command.BatchCodec;
import io.nextval.server.command.Command;
import io.nextval.server.command.NodeRecord;
import io.nextval.server.consensus.raft.GroupReplica;
import io.nextval.server.consensus.raft.PeerRequests;
import io.nextval.server.state.Answer;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * What this node answers others that do not share a group with it, or not any more: who it is,
 * whether they may join, whether they were removed. Any thread; may block for a few seconds.
 */
public final class ControlRequestHandler implements UnaryOperator<String> {
    private static final Logger LOG = LoggerFactory.getLogger(ControlRequestHandler.class);
    private static final String ADMIT = "admit ";
    private static final String REMOVED = "removed ";

    /** The asking node is in. */
    public static final String YES = "yes";

    static final String NO = "no";

    /** Nobody can say at the moment; the reason may follow. */
    public static final String LATER = "later";

    private static final int WAIT_SECONDS = 3;

    private final Supplier<NodeIntroduction> introduction;
    private final List<GroupReplica> groups;
    private final UnaryOperator<String> memory;
    private final UnaryOperator<String> others;

    /**
     * @param groups of this node; none while it belongs to no cluster
     * @param memory answers what this node knows of others, see {@link StaleDataDirectoryGuard}
     * @param others says how this node is, see {@link PeerStatusExchange}
     */
    public ControlRequestHandler(
            Supplier<NodeIntroduction> introduction,
            List<GroupReplica> groups,
            UnaryOperator<String> memory,
            UnaryOperator<String> others) {
        this.introduction = introduction;
        this.groups = groups;
        this.memory = memory;
        this.others = others;
    }

    /** The question of a node that wants to join. */
    static String admit(NodeRecord node, String zone) {
        Batch batch = new Batch(0, List.of(new Command.AdmitNode(node, zone)));
        return ADMIT + Base64.getEncoder().encodeToString(BatchCodec.encode(batch));
    }

    /** The question of a node that nobody talks to. */
    static String removed(NodeIdentity node) {
        return REMOVED + node.clusterId() + " " + node.incarnation();
    }

    @Override
    public String apply(String question) {
        if (question.equals(NodeIntroduction.QUESTION)) {
            return introduction.get().toText();
        } else if (PeerStatusExchange.isOne(question)) {
            return others.apply(question);
        } else if (groups.isEmpty()) {
            return LATER;
        } else if (question.startsWith(StaleDataDirectoryGuard.QUESTION)) {
            return memory.apply(question);
        } else if (question.startsWith(REMOVED)) {
            String[] words = question.substring(REMOVED.length()).split(" ", -1);
            boolean ours = words[0].equals(String.valueOf(introduction.get().cluster()));
            return ours && groups.get(0).state().removed(UUID.fromString(words[1])) ? YES : NO;
        } else if (question.startsWith(ADMIT)) {
            byte[] bytes = Base64.getDecoder().decode(question.substring(ADMIT.length()));
            List<Command> commands = BatchCodec.decode(ByteBuffer.wrap(bytes)).commands();
            if (commands.size() == 1 && commands.get(0) instanceof Command.AdmitNode admission) {
                return admit(admission);
            }
        }
        throw new IllegalArgumentException("unknown question");
    }

    private String admit(Command.AdmitNode command) {
        try {
            if (!groups.get(0).allRead(command).get(WAIT_SECONDS, TimeUnit.SECONDS)) {
                return LATER
                        + " not all its nodes were seen yet in a version that lets others join";
            }
            Answer answer = groups.get(0).order(command).get(WAIT_SECONDS, TimeUnit.SECONDS);
            return answer instanceof Answer.Rejected no ? PeerRequests.text(no) : YES;
        } catch (ExecutionException | TimeoutException e) {
            LOG.debug("{} could not be admitted yet", command.node().id(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return LATER + " its catalog has no leader that answers";
    }
}
