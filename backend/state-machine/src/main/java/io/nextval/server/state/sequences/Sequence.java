package io.nextval.server.state.sequences;

import io.nextval.server.state.accounts.Accounts;
import io.nextval.server.state.blocks.BlockLeases;
import io.nextval.server.state.keys.Keys;
import io.nextval.server.state.value.Answer;
import io.nextval.server.state.value.BrokenStateException;
import io.nextval.server.state.value.CounterKeys;
import io.nextval.server.state.value.Grid;
import io.nextval.server.state.value.NumbersLeft;
import io.nextval.server.state.value.Positions;
import io.nextval.server.state.value.Quota;
import io.nextval.server.state.value.SequenceName;
import io.nextval.server.state.view.Access;
import io.nextval.server.state.view.SequenceInfo;
import io.nextval.server.state.view.SequenceUsage;
import io.nextval.server.state.view.Violation;
import io.nextval.sql.model.Days;
import io.nextval.sql.model.SequenceDefinition;
import io.nextval.wire.Wrap;

import org.jspecify.annotations.Nullable;

import java.util.List;

/**
 * One sequence and its position, by PostgreSQL's rules: {@code lastValue} is the next value while
 * {@code isCalled} is false, and the last one issued from then on. The applying thread only.
 *
 * <p>A draw of any length takes constant time. Why the arithmetic is exact at the ends of 64 bits:
 *
 * <ul>
 *   <li>{@code lastValue} is within min…max, so its distance to either is below 2^64 and the
 *       wrapping subtraction gives it as an unsigned number.
 *   <li>The number of steps that fit into that distance is the unsigned quotient by the increment's
 *       magnitude (2^63 for {@code Long.MIN_VALUE}, whose negation is itself, unsigned).
 *   <li>Runs are counted as values <em>after the first</em>. A run of all 2^64 values is 2^64 − 1
 *       after the first, which still fits; the number of values would not.
 *   <li>{@code first + i × increment} is computed modulo 2^64, and is right because the true value
 *       is within min…max whenever {@code i} is within the run.
 * </ul>
 */
public final class Sequence implements Cloneable {
    private final long id;
    private final SequenceName name;
    private final SequenceDefinition definition;
    private final long increment;
    private final long magnitude;

    /** The bound at which a run ends. */
    private final long limit;

    /** Where a cycle starts again: the other end, which need not be the start. */
    private final long restart;

    private long lastValue;
    private boolean isCalled;

    /** Counts the changes to the definition or position, excluding draws. */
    private long epoch;

    private @Nullable String comment;

    private Access access;

    /** The log time at which the last lease expires; 0 if there never was one. */
    private long blockUntilMillis;

    /** Whether the running task may drop or move this sequence, which blocks draws by id. */
    private boolean locked;

    /** The number of the history that its keys belong to; 0 while it has none. */
    private int keyHistory;

    /** How many entries of the table of keys belong to that history. Not in snapshots. */
    private int keyCount;

    private Quota quota = Quota.DEFAULTS;

    /** Null before the first draw that was counted. */
    private @Nullable RecentDraws draws;

    /** Null unless the sequence keeps accounts and has no counters. */
    private @Nullable Accounts accounts;

    /** Null unless its numbers come from counters; its own position is then unused. */
    private @Nullable Counters counters;

    /** Null unless this object stands for one counter, see {@link CounterAccess}. */
    private @Nullable Selection selection;

    /** See {@link Damage}. */
    private List<Violation> violations = List.of();

    /** The table's stamp when it stored this object, see {@link SequenceTable#find(long)}. */
    private int stamp;

    /** Creates a sequence without leases. */
    Sequence(
            long id,
            SequenceName name,
            SequenceDefinition definition,
            long lastValue,
            boolean isCalled,
            long epoch,
            @Nullable String comment,
            Access access) {
        this.id = id;
        this.name = name;
        this.definition = definition;
        this.lastValue = lastValue;
        this.isCalled = isCalled;
        this.epoch = epoch;
        this.comment = comment;
        this.access = access;
        increment = definition.increment();
        magnitude = increment < 0 ? -increment : increment;
        limit = increment < 0 ? definition.minValue() : definition.maxValue();
        restart = increment < 0 ? definition.maxValue() : definition.minValue();
        counters = definition.numbering().hasCounters() ? new Counters() : null;
        accounts = definition.accounts() && counters == null ? new Accounts(increment < 0) : null;
    }

    /** Returns one counter of this sequence at a position, initially without accounts. */
    Sequence counter(Selection which, long value, boolean called) {
        Sequence counter = shallowCopy();
        counter.counters = null;
        counter.selection = which;
        counter.lastValue = value;
        counter.isCalled = called;
        counter.accounts = definition.accounts() ? new Accounts(increment < 0) : null;
        return counter;
    }

    public @Nullable Counters counters() {
        return counters;
    }

    public long counterBytes() {
        return counters == null ? 0 : counters.heapBytes();
    }

    /** The counter that this object stands for; null if it is a whole sequence. */
    public @Nullable Selection selection() {
        return selection;
    }

    /** The parent sequence if this object is a counter; otherwise this object. */
    Sequence whole() {
        return selection == null ? this : selection.whole();
    }

    /** The series of this counter; empty if there is none. */
    public String series() {
        return selection == null ? "" : selection.series();
    }

    /** The date for which this counter was selected, see {@link Days}. */
    public int day() {
        return selection == null ? Days.NONE : selection.day();
    }

    /** The tag of an idempotency key that gets a number here for a date. */
    public long keyTag(int day) {
        return selection == null ? Keys.NO_TAG : CounterKeys.tag(selection.key(), day);
    }

    /** Whether it has issued a number, or was moved. */
    public boolean isUsed() {
        return counters != null
                ? counters.isUsed()
                : isCalled
                        || lastValue != definition.start()
                        || keyCount > 0
                        || (accounts != null && accounts.last() != null);
    }

    public long id() {
        return id;
    }

    public SequenceName name() {
        return name;
    }

    public SequenceDefinition definition() {
        return definition;
    }

    public long lastValue() {
        return lastValue;
    }

    public boolean isCalled() {
        return isCalled;
    }

    public long epoch() {
        return epoch;
    }

    public @Nullable String comment() {
        return comment;
    }

    void setComment(@Nullable String text) {
        comment = text;
    }

    public boolean locked() {
        return locked;
    }

    public void setLocked(boolean lock) {
        locked = lock;
    }

    public Access access() {
        return access;
    }

    void setAccess(Access to) {
        access = to;
    }

    public long blockUntilMillis() {
        return blockUntilMillis;
    }

    public void setBlockUntilMillis(long until) {
        blockUntilMillis = until;
    }

    /** See {@link io.nextval.server.state.keys.Keys}. */
    public int keyHistory() {
        return whole().keyHistory;
    }

    void setKeyHistory(int history) {
        keyHistory = history;
        keyCount = 0;
    }

    public int keyCount() {
        return whole().keyCount;
    }

    void countKeys(int more) {
        keyCount += more;
    }

    /** The accounts of the whole sequence. */
    public long accountCount() {
        Counters all = whole().counters;
        return all != null ? all.accountCount() : accounts == null ? 0 : accounts.count();
    }

    /** The size of those accounts, for the memory budget. */
    public long accountBytes() {
        Counters all = whole().counters;
        return all != null ? all.accountBytes() : accounts == null ? 0 : accounts.heapBytes();
    }

    public Quota quota() {
        return quota;
    }

    void setQuota(Quota to) {
        quota = to;
    }

    public List<Violation> violations() {
        return violations;
    }

    void setViolations(List<Violation> found) {
        violations = found;
    }

    int stamp() {
        return stamp;
    }

    void setStamp(int now) {
        stamp = now;
    }

    /** A copy that the applying thread may change while views keep reading the original. */
    @Override
    protected Sequence clone() {
        Sequence copy = shallowCopy();
        copy.draws = draws == null ? null : draws.copy();
        copy.accounts = accounts == null ? null : accounts.copy();
        copy.counters = counters == null ? null : counters.copy();
        return copy;
    }

    private Sequence shallowCopy() {
        try {
            return (Sequence) super.clone();
        } catch (CloneNotSupportedException e) {
            throw new BrokenStateException("a sequence cannot be copied: " + e);
        }
    }

    /** The time from now until the last lease expires. */
    public long heldFor(long nowMillis) {
        return Math.max(0, blockUntilMillis - nowMillis);
    }

    /** The same sequence with another definition and position. */
    public Sequence altered(Alteration to) {
        Sequence altered =
                new Sequence(
                        id,
                        name,
                        to.definition(),
                        to.lastValue(),
                        to.isCalled(),
                        epoch + 1,
                        comment,
                        access);
        altered.blockUntilMillis = blockUntilMillis;
        altered.draws = draws;
        if (altered.accounts != null && accounts != null && accounts.last() != null) {
            altered.accounts = accounts;
        }
        if (altered.counters != null && counters != null) {
            altered.counters = counters;
        }
        altered.keyHistory = keyHistory;
        altered.keyCount = keyCount;
        altered.quota = quota;
        altered.violations = violations;
        return altered;
    }

    /**
     * The same sequence under another name. It takes over the accounts and counters of this one.
     */
    Sequence renamed(long newId, SequenceName newName) {
        Sequence renamed =
                new Sequence(
                        newId, newName, definition, lastValue, isCalled, epoch, comment, access);
        renamed.blockUntilMillis = blockUntilMillis;
        renamed.draws = draws;
        renamed.accounts = accounts;
        renamed.counters = counters;
        renamed.keyHistory = keyHistory;
        renamed.keyCount = keyCount;
        renamed.quota = quota;
        renamed.violations = violations;
        return renamed;
    }

    /** Whether drivers may reserve values of this sequence. */
    boolean cached() {
        return definition.cache() > 1 && !definition.ordered();
    }

    /** Keeps the epoch, because a new one makes drivers discard their reserves. */
    public void returnBlock(long unused) {
        lastValue -= unused * increment;
        if (draws != null) {
            draws.subtract(unused);
        }
    }

    /** Whether the sequence has passed a number, so that no draw issues it; true with CYCLE. */
    public boolean hasPassed(long number) {
        return definition.cycle() || Positions.hasPassed(lastValue, isCalled, increment, number);
    }

    /** The numbers that are still to come in this run; null if there are none. */
    public @Nullable Grid ahead() {
        return !isCalled
                ? new Grid(lastValue, increment)
                : stepsFrom(lastValue) == 0 ? null : new Grid(lastValue + increment, increment);
    }

    /** Why the sequence cannot be put at this value; null if it can. */
    public @Nullable Answer refusalToSet(long value, boolean called) {
        if (value < definition.minValue() || value > definition.maxValue()) {
            return SequenceRefusals.outOfBounds("setval", name.name(), value, definition);
        }
        if (accounts != null && !accounts.goOn(value, called)) {
            return AccountAnswers.wouldGoBack(name, accounts.last());
        }
        return null;
    }

    /** Puts the sequence at a value that {@link #refusalToSet} allows. */
    public Answer.Granted set(long value, boolean called) {
        lastValue = value;
        isCalled = called;
        epoch++;
        return new Answer.Granted(id, value, 1, 0, null);
    }

    /** Its accounts; null if it keeps none, or has counters. */
    public @Nullable Accounts accounts() {
        return accounts;
    }

    void setAccounts(Accounts known) {
        accounts = known;
    }

    public @Nullable RecentDraws draws() {
        return draws;
    }

    public void setDraws(@Nullable RecentDraws counted) {
        draws = counted;
    }

    /**
     * Whether a sequence without CYCLE is in the last quarter of its range. This cheap test runs on
     * every draw, so that {@link NumbersLeft#markPassed} runs only near the end.
     */
    public boolean nearsEnd() {
        long left = increment < 0 ? lastValue - limit : limit - lastValue;
        long all = increment < 0 ? restart - limit : limit - restart;
        return Long.compareUnsigned(left, all >>> 2) <= 0 && !definition.cycle();
    }

    /** A view of the sequence, with its draw rates as of this log time. */
    public SequenceInfo info(long nowMillis) {
        return new SequenceInfo(
                id,
                name.schema(),
                name.name(),
                definition,
                lastValue,
                isCalled,
                epoch,
                comment,
                access.owner(),
                access.grants(),
                draws == null ? 0 : draws.inLastHour(nowMillis),
                draws == null ? 0 : draws.inLastDay(nowMillis),
                sequenceUsage());
    }

    private SequenceUsage sequenceUsage() {
        return keyCount == 0
                        && accounts == null
                        && counters == null
                        && quota.equals(Quota.DEFAULTS)
                        && violations.isEmpty()
                ? SequenceUsage.NONE
                : new SequenceUsage(
                        keyCount,
                        accountCount(),
                        accounts == null ? null : accounts.forgotten(),
                        quota,
                        counters == null ? null : counters.summary(),
                        violations);
    }

    /**
     * Reserves a block for a driver: the rest of the run, at most {@code count} values. A strict
     * sequence reserves nothing, because no caller may be waiting for the values, and unused ones
     * would leave a gap.
     *
     * @param hour as for {@link #draw}
     */
    public Answer reserve(long count, long validMillis, long nowMillis, int hour) {
        if (count < 1) {
            return SequenceRefusals.badCount(count);
        } else if (!cached()) {
            return new Answer.Reserved(id, 0, 0, increment, 0, 1);
        }
        Answer answer = nextRun(count);
        if (!(answer instanceof Answer.Granted granted)) {
            return answer;
        }
        count(granted, hour);
        blockUntilMillis =
                Math.max(blockUntilMillis, BlockLeases.endOfBlock(nowMillis, validMillis));
        return reserved(granted, validMillis);
    }

    /**
     * Issues values like {@link #next}. For a CACHE sequence, the answer also tells the driver that
     * it may reserve blocks, unless the draw wraps around or takes several values atomically.
     *
     * @param hour of log time, see {@link RecentDraws}; -1 if draws are not counted
     */
    public Answer draw(long count, boolean atomic, int hour) {
        Answer answer = next(count, atomic);
        if (!(answer instanceof Answer.Granted granted)) {
            return answer;
        }
        count(granted, hour);
        return cached() && (count == 1 || !atomic) && granted.wrap() == null
                ? reserved(granted, 0)
                : answer;
    }

    private void count(Answer.Granted drawn, int hour) {
        if (hour >= 0) {
            if (draws == null) {
                draws = new RecentDraws(hour);
            }
            draws.add(drawn.count(), hour);
        }
    }

    private Answer reserved(Answer.Granted values, long validMillis) {
        return new Answer.Reserved(
                id, values.first(), values.count(), increment, validMillis, definition.cache());
    }

    /**
     * Issues {@code count} values, or what is left unless {@code atomic}; a sequence that cycles
     * always has enough.
     */
    Answer next(long count, boolean atomic) {
        if (count < 1) {
            return SequenceRefusals.badCount(count);
        }
        long first;
        long after; // values left in the run after the first, unsigned
        if (!isCalled) {
            first = lastValue;
            after = stepsFrom(lastValue);
        } else {
            long steps = stepsFrom(lastValue);
            if (steps != 0) {
                first = lastValue + increment;
                after = steps - 1;
            } else if (definition.cycle()) {
                first = restart;
                after = stepsFrom(restart);
            } else {
                return exhausted();
            }
        }
        if (Long.compareUnsigned(count - 1, after) <= 0) {
            return grant(first, count);
        }
        if (definition.cycle()) {
            return wrappingGrant(first, after + 1, count);
        }
        return atomic ? exhausted() : grant(first, after + 1);
    }

    /** Issues {@code count} values, or those that are left before the run ends. */
    private Answer nextRun(long count) {
        long after; // values left in the run after the first, unsigned
        if (!isCalled) {
            after = stepsFrom(lastValue);
        } else {
            long steps = stepsFrom(lastValue);
            after = steps != 0 ? steps - 1 : definition.cycle() ? stepsFrom(restart) : 0;
        }
        return next(Long.compareUnsigned(count - 1, after) <= 0 ? count : after + 1, false);
    }

    /** What a draw of one value would answer. */
    public Answer previewNext() {
        return shallowCopy().next(1, true);
    }

    private Answer grant(long first, long count) {
        lastValue = first + (count - 1) * increment;
        isCalled = true;
        return new Answer.Granted(id, first, count, increment, null);
    }

    /**
     * A draw that wraps around at least once, so {@code firstRun} is below {@code count}. A cycle
     * of more than 2^63 − 1 values is reported with that length: no draw is long enough to reach
     * its end, so the result is the same.
     */
    private Answer wrappingGrant(long first, long firstRun, long count) {
        long cycleSteps = stepsFrom(restart);
        long cycleLength =
                Long.compareUnsigned(cycleSteps, Long.MAX_VALUE) < 0
                        ? cycleSteps + 1
                        : Long.MAX_VALUE;
        long lastInCycle = (count - 1 - firstRun) % cycleLength;
        lastValue = restart + lastInCycle * increment;
        isCalled = true;
        Wrap wrap = new Wrap(firstRun, restart, cycleLength);
        return new Answer.Granted(id, first, count, increment, wrap);
    }

    /** How many steps fit between the value and the end of its run, unsigned. */
    long stepsFrom(long value) {
        long distance = increment < 0 ? value - limit : limit - value;
        return magnitude == 1 ? distance : Long.divideUnsigned(distance, magnitude);
    }

    private Answer exhausted() {
        return SequenceRefusals.exhausted(name.name(), increment > 0, limit);
    }
}
