package io.nextval.jdbc.rows;

import static io.nextval.client.sequences.SequenceIdentity.UNKNOWN;

import io.nextval.client.ClientException;
import io.nextval.client.Deadline;
import io.nextval.client.calls.IdentityLookup;
import io.nextval.client.calls.PreparedProgram;
import io.nextval.client.sequences.SequenceIdentity;
import io.nextval.wire.SequenceRef;

import org.jspecify.annotations.Nullable;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The numbers that a session drew or set last, for {@code currval} and {@code lastval}.
 * Thread-safe; when several threads draw at the same time, it keeps one of their numbers for each
 * sequence.
 *
 * <p>A number belongs to a sequence, but statements use names, and any session can give a name to
 * another sequence. So each number is stored with its sequence's id, and {@link #verified} returns
 * it only if the name still has that id. A draw or {@code setval} with another id starts a new
 * entry, and leaves the old one to {@code lastval}. Where a response has no id, the name alone
 * decides.
 *
 * <p>Drawing one value costs one ordered write: the sequence's number is found through the program
 * that drew last, and which sequence was drawn from last is written only when it changes.
 */
public final class SessionNumbers {
    /** Sequences that are remembered; beyond it, all are forgotten. */
    private static final int SEQUENCES_MAX = 100_000;

    private enum Standing {
        UNDEFINED,
        DEFINED,
        /** Possibly dropped since; usable only after a server has confirmed that it exists. */
        DOUBTFUL
    }

    private static final class Current {
        private final AtomicLong value = new AtomicLong();
        private volatile Standing standing = Standing.UNDEFINED;
        private volatile SequenceRef name;
        private volatile long id;

        Current(SequenceRef name, long id) {
            this.name = name;
            this.id = id;
        }

        void set(long number) {
            value.setRelease(number);
            if (standing != Standing.DEFINED) {
                standing = Standing.DEFINED;
            }
        }

        boolean mayBeOf(long sequenceId) {
            return id == sequenceId || id == UNKNOWN || sequenceId == UNKNOWN;
        }
    }

    private record Drawn(PreparedProgram program, Current number) {}

    private final Map<SequenceRef, Current> numbers = new ConcurrentHashMap<>();
    private volatile @Nullable Drawn latest;
    private volatile @Nullable Current last;

    /** The one value that a program of one value drew. */
    public void drew(PreparedProgram program, long sequenceId, long value) {
        Drawn drawn = latest;
        if (drawn == null || drawn.program != program || drawn.number.id != sequenceId) {
            drawn = new Drawn(program, number(program.program().sequences().get(0), sequenceId));
            latest = drawn;
        }
        Current number = drawn.number;
        number.set(value);
        if (last != number) {
            last = number;
        }
    }

    public void drew(SequenceRef sequence, long sequenceId, long value) {
        Current number = number(sequence, sequenceId);
        number.set(value);
        last = number;
    }

    /** Set by the session, which does not count as drawing. */
    void set(SequenceRef sequence, long sequenceId, long value) {
        number(sequence, sequenceId).set(value);
    }

    /** The number stored under this name, without a check of its id; null if none is certain. */
    @Nullable Long current(SequenceRef sequence) {
        Current number = numbers.get(sequence);
        return number != null && number.standing == Standing.DEFINED
                ? (Long) number.value.getAcquire()
                : null;
    }

    /** As {@link #current}, if the cluster confirms that the name still refers to its sequence. */
    @Nullable Long verified(SequenceRef sequence, IdentityLookup identities, Deadline deadline)
            throws ClientException {
        Current number = numbers.get(sequence);
        if (number != null && !verify(number, identities, deadline)) {
            numbers.remove(sequence, number);
            latest = null;
        }
        return current(sequence);
    }

    /** Returns false if the number's name no longer refers to its sequence. */
    private static boolean verify(Current number, IdentityLookup identities, Deadline deadline)
            throws ClientException {
        SequenceIdentity now = number.id == UNKNOWN ? null : identities.of(number.name, deadline);
        if (now == null) {
            return true;
        } else if (now.id() != number.id || now.id() == SequenceIdentity.MISSING) {
            return false;
        } else if (number.standing == Standing.DOUBTFUL) {
            number.standing = Standing.DEFINED;
        }
        return true;
    }

    /** The number of a sequence that a server has just found; null if there is none. */
    @Nullable Long found(SequenceRef sequence) {
        Current number = numbers.get(sequence);
        if (number == null || number.standing == Standing.UNDEFINED) {
            return null;
        }
        number.standing = Standing.DEFINED;
        return number.value.getAcquire();
    }

    /**
     * The current number of the sequence that was drawn from last, whatever its name is now. Sends
     * a request only if this session has dropped a schema since.
     */
    @Nullable Long last(IdentityLookup identities, Deadline deadline) throws ClientException {
        Current number = last;
        if (number != null
                && number.standing == Standing.DOUBTFUL
                && !verify(number, identities, deadline)) {
            forget(number);
        }
        return number == null || number.standing == Standing.UNDEFINED
                ? null
                : (Long) number.value.getAcquire();
    }

    /** Whether a number is stored under this name. */
    boolean has(SequenceRef sequence) {
        return numbers.containsKey(sequence);
    }

    /** The sequence was dropped. */
    public void forget(SequenceRef sequence) {
        Current number = numbers.get(sequence);
        if (number != null) {
            forget(number);
        }
    }

    private void forget(Current number) {
        numbers.remove(number.name, number);
        number.standing = Standing.UNDEFINED;
        latest = null;
    }

    /** Ends {@code currval} for this name; {@code lastval} is not affected. */
    void unlink(SequenceRef sequence) {
        numbers.remove(sequence);
        latest = null;
    }

    /** This session renamed the sequence that had {@code oldId}, which keeps its number. */
    void rename(SequenceRef from, long oldId, SequenceRef to, long newId) {
        Current number = numbers.get(from);
        unlink(from);
        unlink(to);
        if (number != null && number.mayBeOf(oldId)) {
            number.name = to;
            number.id = newId;
            numbers.put(to, number);
        }
    }

    /** This session dropped sequences, and does not know which. */
    public void doubtAll() {
        numbers.values().forEach(SessionNumbers::doubt);
        doubt(last);
    }

    private static void doubt(@Nullable Current number) {
        if (number != null && number.standing == Standing.DEFINED) {
            number.standing = Standing.DOUBTFUL;
        }
    }

    public void forgetAll() {
        numbers.clear();
        latest = null;
        last = null;
    }

    private Current number(SequenceRef sequence, long sequenceId) {
        Current known = numbers.get(sequence);
        if (known != null && known.id == sequenceId) {
            return known;
        } else if (known == null && numbers.size() >= SEQUENCES_MAX) {
            forgetAll();
        }
        latest = null;
        return numbers.compute(
                sequence,
                (name, number) -> {
                    if (number == null || !number.mayBeOf(sequenceId)) {
                        return new Current(name, sequenceId);
                    }
                    number.id = sequenceId;
                    return number;
                });
    }
}
