package io.nextval.server.consensus.peers;

import io.nextval.server.command.AdmitNodeCommand;
import io.nextval.server.command.BarrierCommand;
import io.nextval.server.command.Batch;
import io.nextval.server.command.BatchCodec;
import io.nextval.server.command.CheckSequencesCommand;
import io.nextval.server.command.ChunkCommand;
import io.nextval.server.command.Command;
import io.nextval.server.command.CreateStepCommand;
import io.nextval.server.command.Feature;
import io.nextval.server.command.FinishTaskCommand;
import io.nextval.server.command.FreezeCommand;
import io.nextval.server.command.OfferCommand;
import io.nextval.server.command.PrepareTaskCommand;
import io.nextval.server.command.RecordNodeCommand;
import io.nextval.server.command.StartNodeCommand;
import io.nextval.server.command.value.CommandFormatException;
import io.nextval.server.command.value.NodeRecord;
import io.nextval.server.state.GroupState;
import io.nextval.server.state.StepAnswers;
import io.nextval.server.state.value.Answer;
import io.nextval.server.text.ReplicatedTexts;
import io.nextval.sql.error.SqlState;

import org.apache.ratis.protocol.Message;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.com.google.protobuf.UnsafeByteOperations;
import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Encodes and checks the Ratis client requests that nodes send each other over the Raft port.
 * Stateless.
 *
 * <ul>
 *   <li>A write carries a command: the registration, admission or start of a node, a barrier, a
 *       check of the sequences, or a step of a cross-group transaction.
 *   <li>A stale read is answered by one peer alone. Earlier releases use it to ask for the
 *       incarnation of a node, and whether the peer supports a feature.
 * </ul>
 */
public final class PeerRequests {
    private static final String KNOWN = "known ";
    private static final String UNSURE = "unsure";
    private static final String OK = "ok";

    private static final String YES = "yes";

    /** What leaders of release 0.2.0 and earlier ask before they use a {@link Feature}. */
    private static final Set<String> FEATURE_QUESTIONS =
            Set.of(
                    "reads databases?",
                    "reads members?",
                    "reads keys?",
                    "reads creations?",
                    "reads replicas?",
                    "reads budgets?",
                    "reads stamps?");

    private PeerRequests() {}

    /** The request that asks a group to apply a command; send it as a write. */
    static Message submit(Command command) {
        return message(BatchCodec.encode(new Batch(0, List.of(command))));
    }

    /**
     * Decodes the reply to {@link #submit}.
     *
     * @throws CommandFormatException if the reply is malformed
     */
    public static Answer answerTo(Command command, Message reply) {
        if (isStep(command)) {
            return StepAnswers.decode(reply.getContent().toByteArray());
        }
        String refusal = refusal(reply);
        return refusal.isEmpty()
                ? new Answer.Done(List.of())
                : new Answer.Rejected(SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE, refusal, "", "");
    }

    private static boolean isStep(Command command) {
        return command instanceof PrepareTaskCommand
                || command instanceof FinishTaskCommand
                || command instanceof CreateStepCommand
                || command instanceof FreezeCommand
                || command instanceof OfferCommand
                || command instanceof ChunkCommand;
    }

    /**
     * The entry for a request that is {@linkplain #acceptable acceptable}. The sender does not know
     * the group's log time, but the leases and keys that a transfer brings count from it.
     *
     * @return null if the entry needs the log time and there is none
     */
    public static @Nullable ByteString entry(ByteString content, OptionalLong logTimeMillis) {
        List<Command> commands = BatchCodec.decode(content.asReadOnlyByteBuffer()).commands();
        if (commands.stream().noneMatch(FinishTaskCommand.class::isInstance)) {
            return content;
        }
        return logTimeMillis.isEmpty()
                ? null
                : UnsafeByteOperations.unsafeWrap(
                        BatchCodec.encode(new Batch(logTimeMillis.getAsLong(), commands)));
    }

    /** The answer of a peer whose log has entries that it has not applied yet. */
    public static Message unsure() {
        return Message.valueOf(UNSURE);
    }

    /** Why a command was rejected, according to its reply; empty if it was accepted. */
    public static String refusal(Message answer) {
        String text = answer.getContent().toStringUtf8();
        return text.equals(OK) ? "" : text;
    }

    /**
     * Whether another node may write this to the log.
     *
     * @param allSupport whether all nodes can read a command. If not, the request is refused, and
     *     the sender retries
     */
    public static boolean acceptable(ByteString content, Predicate<Command> allSupport) {
        try {
            for (Command command : BatchCodec.decode(content.asReadOnlyByteBuffer()).commands()) {
                if (!isAllowedFromPeers(command)
                        || (command.feature() != Feature.BASE && !allSupport.test(command))) {
                    return false;
                }
            }
            return true;
        } catch (RuntimeException e) {
            return false;
        }
    }

    private static boolean isAllowedFromPeers(Command command) {
        return command instanceof RecordNodeCommand
                || command instanceof AdmitNodeCommand
                || command instanceof StartNodeCommand
                || command instanceof BarrierCommand
                || command instanceof CheckSequencesCommand
                || isStep(command);
    }

    /** Whether another node may write this to the log, if all nodes can read every command. */
    static boolean acceptable(ByteString content) {
        return acceptable(content, feature -> true);
    }

    public static Message reply(Batch batch, List<Answer> answers) {
        if (answers.size() == 1 && isStep(batch.commands().get(0))) {
            return message(StepAnswers.encode(answers.get(0)));
        }
        for (Answer answer : answers) {
            if (answer instanceof Answer.Rejected rejected) {
                return Message.valueOf(text(rejected));
            }
        }
        return Message.valueOf(OK);
    }

    /** A refusal's message, detail and hint as one line for the operator. */
    public static String text(Answer.Rejected refusal) {
        StringBuilder text = new StringBuilder(ReplicatedTexts.reword(refusal.message()));
        for (String more : List.of(refusal.detail(), refusal.hint())) {
            text.append(more.isEmpty() ? "" : text.toString().endsWith(".") ? " " : ". ")
                    .append(ReplicatedTexts.reword(more));
        }
        return text.toString();
    }

    /** The answer that does not depend on what the peer has applied; null if there is none. */
    public static @Nullable Message answer(Message request) {
        return FEATURE_QUESTIONS.contains(request.getContent().toStringUtf8())
                ? Message.valueOf(YES)
                : null;
    }

    /** Answers the first release, which sends the id of a node to ask for its incarnation. */
    public static Message answer(Message request, GroupState state) {
        String id = request.getContent().toString(StandardCharsets.UTF_8);
        for (NodeRecord node : state.nodes()) {
            if (node.id().equals(id)) {
                return Message.valueOf(KNOWN + node.incarnation());
            }
        }
        return Message.valueOf("");
    }

    public static Message message(byte[] bytes) {
        return Message.valueOf(UnsafeByteOperations.unsafeWrap(bytes));
    }
}
