package io.nextval.wire;

import org.jspecify.annotations.Nullable;

import java.util.List;

/**
 * A run of {@code count} values of one sequence; see {@link #value}.
 *
 * @param notices the server's warnings. With any, the frame has the type {@link FrameType#WARNED}.
 */
public record Granted(
        long sequenceId,
        long first,
        long count,
        long increment,
        @Nullable Wrap wrap,
        List<Notice> notices)
        implements Frame {
    public Granted {
        notices = List.copyOf(notices);
    }

    /** Creates a grant without notices. */
    public Granted(long sequenceId, long first, long count, long increment, @Nullable Wrap wrap) {
        this(sequenceId, first, count, increment, wrap, List.of());
    }

    /** The value at {@code index}, which must be in {@code 0 … count-1}. */
    public long value(long index) {
        Wrap turn = wrap;
        if (turn == null || index < turn.firstRun()) {
            return first + index * increment;
        }
        return turn.restart() + ((index - turn.firstRun()) % turn.cycleLength()) * increment;
    }

    @Override
    public int type() {
        return notices.isEmpty() ? FrameType.GRANTED : FrameType.WARNED;
    }
}
