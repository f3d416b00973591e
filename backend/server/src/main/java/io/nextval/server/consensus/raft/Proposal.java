package io.nextval.server.consensus.raft;

import io.nextval.server.command.Command;
import io.nextval.server.monitoring.instruments.EntryTimes;
import io.nextval.server.state.Answer;

/**
 * One command that waits for its place in the log. Exactly one of the outcomes is called, once,
 * from the apply thread or the proposer's thread; none of them may block.
 */
public interface Proposal {

    /** The command to be put into the log. */
    Command command();

    /**
     * Called before {@link #applied} and {@link #unknown}: the command was in this entry of the
     * log, which tells what it waited for.
     */
    default void inEntry(EntryTimes entry) {}

    /** Its entry was committed and applied: this is the answer of the replicated state. */
    void applied(Answer answer);

    /** The command did not get into the log: this node does not lead the group, or stopped to. */
    void notLeader();

    /**
     * This node cannot say what became of the command. Its entry may be in the log, so that it may
     * still be applied; only a retry with the same ticket tells.
     */
    void unknown();

    /** The command was refused before it got near the log, because too much is waiting already. */
    void overloaded();
}
