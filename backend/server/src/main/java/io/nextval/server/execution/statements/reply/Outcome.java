package io.nextval.server.execution.statements.reply;

import io.nextval.server.command.Command;
import io.nextval.server.endpoint.binary.Replies;
import io.nextval.wire.Frame;

import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;

/** A final reply, a command to propose to a group, or the future of either. */
public sealed interface Outcome {
    record Answered(Frame frame) implements Outcome {}

    record Proposed(int group, Command command, AnswerMessages messages) implements Outcome {}

    /** An outcome whose answer passes through a listener. */
    record Noted(Outcome outcome, OutcomeListener note) implements Outcome {}

    /**
     * An outcome whose number is returned as a row.
     *
     * @param way wraps the replies to convert the number
     */
    record Shown(Outcome outcome, UnaryOperator<Replies> way) implements Outcome {}

    record Later(CompletableFuture<Outcome> outcome) implements Outcome {}
}
