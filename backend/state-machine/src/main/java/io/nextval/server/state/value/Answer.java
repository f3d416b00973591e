package io.nextval.server.state.value;

import io.nextval.server.command.value.Finding;
import io.nextval.sql.error.SqlState;
import io.nextval.wire.Wrap;

import org.jspecify.annotations.Nullable;

import java.util.List;

/** The state machine's response to one command. Immutable. */
public sealed interface Answer {
    /**
     * The SQLSTATE of the notice that a change was skipped because applications of other databases
     * depend on the sequence.
     */
    String KEPT = SqlState.BLOCKS_KEPT;

    /** The SQLSTATE of the warning that the number of an idempotency key is void. */
    String VOID_KEY = SqlState.VOID_KEY;

    /** The SQLSTATE of the warning that a statement has deleted idempotency keys or accounts. */
    String FORGOTTEN = SqlState.RECORDS_FORGOTTEN;

    /** The number of the client session, which is never reused for another client. */
    record Registered(long registration) implements Answer {}

    /**
     * A run of values: {@code first + i × increment} for {@code i} below {@code count}, unless
     * {@code wrap} says that the sequence cycled on the way.
     */
    record Granted(long sequenceId, long first, long count, long increment, @Nullable Wrap wrap)
            implements Answer {}

    /**
     * Values {@code first + i × increment} for {@code i} below {@code count}, of a sequence with
     * CACHE. Plain draws get this answer too, so that the driver learns that it may reserve blocks.
     * An attempt to reserve values of a strict sequence gets no values.
     *
     * @param validMillis the lease: how long the driver may issue the values locally, counted from
     *     before its first attempt; 0 if they must be used at once
     * @param cache the sequence's CACHE, or 1 if the sequence is strict
     */
    record Reserved(
            long sequenceId, long first, long count, long increment, long validMillis, long cache)
            implements Answer {}

    /**
     * The command was executed, but its answer is withheld until the given log time, when the
     * leases of earlier blocks have expired.
     *
     * @param answer the answer to send then; never {@code Held} or {@link Started}
     */
    record Held(long untilLogMillis, Answer answer) implements Answer {}

    /** One value, with a warning about it. */
    record Warned(Granted value, NoticeText warning) implements Answer {}

    /** One value with its formatted text, and perhaps a warning about it. */
    record Coded(Granted value, String code, @Nullable NoticeText warning) implements Answer {}

    /**
     * The command needs today's date in this time zone, and only the leader may read the clock.
     * Nothing was consumed or recorded: the leader proposes the command again, with the date.
     */
    record NeedsDate(String zone) implements Answer {}

    /** The command was executed, or there was nothing to do. */
    record Done(List<NoticeText> notices) implements Answer {
        public Done {
            notices = List.copyOf(notices);
        }
    }

    /**
     * The first {@code count} sequences were created, and the next one, if any, could not be. For
     * other commands, the number of accounts or counters that were added or changed.
     */
    record Created(int count) implements Answer {}

    /** The command was refused permanently; nothing was consumed. An absent text is empty. */
    record Rejected(String sqlState, String message, String detail, String hint)
            implements Answer {}

    /** The task was queued under this id; its outcome comes later, see {@code cluster.Tasks}. */
    record Started(long taskId) implements Answer {}

    /**
     * The target is locked by a running task, or temporarily unavailable for another reason.
     * Nothing was consumed or recorded: the client may retry with the same request id.
     */
    record Busy() implements Answer {}

    /** The group has prepared its part of a task. Sent to the task's coordinator. */
    record Prepared(Finding finding) implements Answer {}

    /** This group does not own the sequence's slot. Nothing was consumed. */
    record Moved() implements Answer {}

    /** The client session is unknown: it never existed, or it expired while idle. */
    record Expired() implements Answer {}
}
