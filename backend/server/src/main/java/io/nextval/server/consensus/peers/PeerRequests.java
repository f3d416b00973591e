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
import io.nextval.server.migration.ReplicatedTexts;
import io.nextval.server.state.StepAnswers;
import io.nextval.server.state.value.Answer;
import io.nextval.sql.error.SqlState;

import org.apache.ratis.protocol.Message;
import org.apache.ratis.thirdparty.com.google.protobuf.UnsafeByteOperations;
import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.function.Predicate;

/**
 * Encodes and checks the Ratis client requests that nodes send each other over the Raft port.
 * Stateless.
 *
 * <p>Each is a write that carries a command: the registration, admission or start of a node, a
 * barrier, a check of the sequences, or a step of a cross-group transaction.
 */
public final class PeerRequests {
    private static final String OK = "ok";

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

    /** Why a command was rejected, according to its reply; empty if it was accepted. */
    public static String refusal(Message answer) {
        String text = answer.getContent().toStringUtf8();
        return text.equals(OK) ? "" : text;
    }

    /**
     * The command of a request; null unless another node may write it to the log.
     *
     * @param allSupport whether all nodes can read a command. If not, the request is refused, and
     *     the sender retries
     */
    public static @Nullable Command command(Message request, Predicate<Command> allSupport) {
        List<Command> commands;
        try {
            commands = BatchCodec.decode(request.getContent().asReadOnlyByteBuffer()).commands();
        } catch (RuntimeException e) {
            return null;
        }
        Command command = commands.size() == 1 ? commands.get(0) : null;
        return command != null
                        && isAllowedFromPeers(command)
                        && (command.feature() == Feature.BASE || allSupport.test(command))
                ? command
                : null;
    }

    private static boolean isAllowedFromPeers(Command command) {
        return command instanceof RecordNodeCommand
                || command instanceof AdmitNodeCommand
                || command instanceof StartNodeCommand
                || command instanceof BarrierCommand
                || command instanceof CheckSequencesCommand
                || isStep(command);
    }

    public static Message reply(Command command, Answer answer) {
        if (isStep(command)) {
            return message(StepAnswers.encode(answer));
        }
        return Message.valueOf(answer instanceof Answer.Rejected rejected ? text(rejected) : OK);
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

    public static Message message(byte[] bytes) {
        return Message.valueOf(UnsafeByteOperations.unsafeWrap(bytes));
    }
}
