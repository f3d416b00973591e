package io.nextval.server.consensus.proposal;

import io.nextval.server.command.Command;
import io.nextval.server.instruments.EntryTimes;
import io.nextval.server.state.value.Answer;

/**
 * A command that waits to be appended to the log. Exactly one of the outcome methods is called,
 * once: on the apply thread, the proposer's thread, the event loop of a term check, or the thread
 * that detects a refusal or failure. None of them may block.
 */
public interface Proposal {

    /** The command to be put into the log. */
    Command command();

    /**
     * Called before {@link #applied} and {@link #unknown}, with the timings of the log entry that
     * carried the command. They show what the command waited for.
     */
    default void inEntry(EntryTimes entry) {}

    /** The command was committed and applied, and this is the state machine's answer. */
    void applied(Answer answer);

    /** The command is a draw that the leader's block has served, and is not in the log. */
    default void served(Answer.Granted values) {
        applied(values);
    }

    /**
     * The command was not appended to the log, because this node is not, or no longer, the leader.
     */
    void notLeader();

    /**
     * This node does not know the outcome. The command may be in the log, and may still be applied.
     * Only a retry with the same request id reveals the outcome.
     */
    void unknown();

    /** The command was refused and is not in the log, because too many requests are waiting. */
    void overloaded();
}
