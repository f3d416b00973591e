package io.nextval.server.cli.documents;

import io.nextval.numbering.NumberRef;
import io.nextval.numbering.RowKey;
import io.nextval.rules.Per;
import io.nextval.server.auditreport.ReportedAccount;
import io.nextval.server.command.value.AccountEntry;
import io.nextval.server.command.value.CounterChoice;
import io.nextval.server.command.value.Summary;
import io.nextval.server.state.view.Account;
import io.nextval.sql.model.Days;
import io.nextval.sql.model.Numbering;
import io.nextval.sql.model.SequenceDefinition;
import io.nextval.sql.statement.AdvanceCounters.Position;

import org.jspecify.annotations.Nullable;

import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Decides for every command which rows are <i>old</i>: numbered before Nextval, by hand or by an
 * earlier system. The caller first passes all counters and accounts, in any order. One thread.
 *
 * <p>The rule, in which the first step that applies decides:
 *
 * <ol>
 *   <li>A row with a number of the sequence is old if its counter shows that: {@link #isOld}.
 *   <li>A row that no counter can place is old if it has no key although every numbered row has
 *       one. It is new if it has a key although the old rows of its table have none.
 *   <li>It is new if it is dated after the numbering began.
 *   <li>It is old if its id allows that, and otherwise of unknown age.
 * </ol>
 */
public final class FirstAccounts {
    /*
     * A new row that is taken for an old one hides a discrepancy from an audit, and may let a
     * restore issue its number again. The opposite error only makes the user look at the row. The
     * steps therefore go from records to hints: counters and keys are written by Nextval, whereas a date
     * can be set back and ids need not grow. So the ids can overrule an early date.
     */

    /** Until so many days after its end, a period commonly gets back-dated documents. */
    private static final int BACKDATED_DAYS_MAX = 90;

    private static final int NEVER = Integer.MAX_VALUE;

    private final SequenceDefinition definition;
    private final Numbering numbering;
    private final Map<Counter, CounterStart> counters = new HashMap<>();

    /** The earliest date among the accounts of each counter. */
    private final Map<Counter, Integer> earliestDays = new HashMap<>();

    /** The ids in the keys of the accounts. */
    private final IdRange drawnIds = new IdRange();

    /** The ids of the rows that Nextval has numbered, by {@link NumberedDocument#table}. */
    private final Map<Integer, IdRange> numberedIds = new HashMap<>();

    private final Set<Integer> tablesWithKeylessRows = new HashSet<>();
    private int earliestDay = NEVER;
    private int firstDrawDay = NEVER;
    private int takeoverDay = NEVER;
    private int latestPeriod = Integer.MIN_VALUE;
    private boolean hasIssued;
    private boolean hasInferredKeys;

    /** What is known about a row that no counter can place. */
    public enum Age {
        OLD,
        NEW,
        UNKNOWN
    }

    private record Counter(String series, int period) {}

    public FirstAccounts(SequenceDefinition definition) {
        this.definition = definition;
        this.numbering = definition.numbering();
    }

    /** Takes the position of a counter, which may have no accounts. */
    public void addCounter(Position at) {
        start(counter(at.series(), at.day())).setPosition(at);
    }

    /** Notes that {@code forget} has deleted the first accounts of a counter. */
    public void addForgotten(String series, int day) {
        start(counter(series, day)).addForgotten();
        hasIssued = true;
    }

    /** Takes an account of a cluster. */
    public void add(ReportedAccount account) {
        Counter counter = counter(account.series(), account.period());
        Summary range = account.summary();
        if (Takeover.isTaken(account)) {
            start(counter).addTaken(account.number());
        }
        if (account.state() == Account.State.SKIPPED) {
            long millis = Math.max(account.drawnMillis(), account.endedMillis());
            addSkipped(counter, account.number(), account.last(), account.reason(), millis);
        } else {
            int day = range == null ? account.day() : range.firstDay();
            RowKey key = RowKey.parse(range == null ? account.key() : range.lastKey());
            addNumber(
                    counter,
                    account.number(),
                    day,
                    account.drawnMillis(),
                    account.endedMillis(),
                    key);
        }
    }

    /** Takes an entry of a dump. Its margin begins where the accounts end, and so shows nothing. */
    public void add(CounterChoice of, AccountEntry entry, @Nullable RowKey key) {
        Counter counter = counter(of.series(), of.day());
        Summary range = entry.summary();
        if (entry.kind() == AccountEntry.Kind.VOID
                && entry.reason().equals(NumberRef.TAKEN_REASON)) {
            start(counter).addTaken(entry.number());
        }
        if (entry.kind() == AccountEntry.Kind.FORGOTTEN) {
            addForgotten(of.series(), of.day());
        } else if (entry.kind() == AccountEntry.Kind.SKIPPED) {
            long millis = Math.max(entry.drawnMillis(), entry.endedMillis());
            addSkipped(counter, entry.number(), entry.last(), entry.reason(), millis);
        } else if (entry.kind() != AccountEntry.Kind.MARGIN) {
            int day = range == null ? entry.day() : range.firstDay();
            addNumber(counter, entry.number(), day, entry.drawnMillis(), entry.endedMillis(), key);
        }
    }

    private void addSkipped(Counter counter, long first, long last, String reason, long millis) {
        start(counter).addSkipped(first, last, reason);
        if (reason.equals(Takeover.REASON)) {
            takeoverDay = Math.min(takeoverDay, Days.ofMillis(millis));
        }
    }

    private void addNumber(
            Counter counter,
            long number,
            int day,
            long drawnMillis,
            long endedMillis,
            @Nullable RowKey key) {
        boolean isOldNumberThatAUserHasEnded = drawnMillis == 0 && endedMillis != 0 && key == null;
        start(counter).addAccount(number, !isOldNumberThatAUserHasEnded);
        hasIssued = true;
        if (day != Days.NONE) {
            earliestDays.merge(counter, day, Math::min);
            earliestDay = Math.min(earliestDay, day);
        }
        if (drawnMillis != 0) {
            firstDrawDay = Math.min(firstDrawDay, Days.ofMillis(drawnMillis));
        }
        if (key != null && !key.name().equals(RowKey.KEYED)) {
            hasInferredKeys = true;
            drawnIds.add(key.id());
        }
    }

    /** Takes a row after all accounts, as evidence about the other rows of its table. */
    public void addRow(NumberedDocument row) {
        if (row.table() == NumberedDocument.EXPORT) {
            return;
        }
        boolean isOld = isOld(row);
        if (isOld && row.rowKey().isEmpty()) {
            tablesWithKeylessRows.add(row.table());
        } else if (!isOld && start(row).hasAccounts()) {
            numberedIds.computeIfAbsent(row.table(), table -> new IdRange()).add(row.id());
        }
    }

    /** As the other, for a row with a foreign text. */
    public void addRow(ForeignRow row) {
        if (row.lacksKey()) {
            tablesWithKeylessRows.add(row.table());
        }
    }

    /** Whether any number has an account, or has had one, other than as a skipped number. */
    public boolean hasIssued() {
        return hasIssued;
    }

    public boolean knowsCounterOf(NumberedDocument document) {
        return counters.containsKey(counter(document.series(), document.day()));
    }

    /** Whether {@code nextval attach} has recorded a document's number as old. */
    public boolean isTakenOver(NumberedDocument document) {
        return start(document).isTakenOver(document.number());
    }

    /** Whether a document's counter had passed its number before the counter's first account. */
    public boolean precedesAccounts(NumberedDocument document) {
        return start(document).precedesAccounts(document.number());
    }

    /**
     * Step 1: whether {@code nextval attach} has taken over a document's number, or its counter had
     * passed the number before its first draw.
     */
    public boolean isOld(NumberedDocument document) {
        return isTakenOver(document)
                || precedesAccounts(document)
                || start(document).wasSkippedBeforeFirstDraw(document.number());
    }

    /**
     * Whether a document of a counter without accounts is probably old. It may also be new and
     * back-dated, so the caller must not rely on that for a position. After a takeover it is new,
     * because {@code nextval attach} records every counter that has old rows.
     */
    public boolean seemsOld(NumberedDocument document) {
        int day = document.statedDay() != Days.NONE ? document.statedDay() : document.day();
        IdRange ids = numberedIds.getOrDefault(document.table(), drawnIds);
        if (takeoverDay != NEVER || start(document).hasAccounts()) {
            return false;
        } else if (day == Days.NONE) {
            return ids.beginsAfter(document.id());
        } else if (earliestDay == NEVER) {
            int today = Days.of(LocalDate.now(ZoneOffset.UTC));
            return numbering.per() != Per.NONE
                    && numbering.periodEnd(numbering.periodStart(day)) < today - BACKDATED_DAYS_MAX;
        }
        return day < earliestDay && !ids.endsBefore(document.id());
    }

    /** The age of a described table's row that no counter can place: steps 2 to 4. */
    public Age ageOf(ForeignRow row) {
        Age byKey = ageByKey(row);
        if (byKey != Age.UNKNOWN) {
            return byKey;
        } else if (isDatedAfterTheBeginning(row)) {
            return Age.NEW;
        }
        return idAllowsOld(row) ? Age.OLD : Age.UNKNOWN;
    }

    /** Step 2. {@code nextval attach} gives no key to a row that already has a number. */
    private Age ageByKey(ForeignRow row) {
        if (predatesKeys(row) && (takeoverDay != NEVER || firstDrawDay == NEVER)) {
            return Age.OLD;
        }
        boolean hasKey = !row.rowKey().isEmpty();
        return hasKey && tablesWithKeylessRows.contains(row.table()) ? Age.NEW : Age.UNKNOWN;
    }

    /** Step 3. */
    private boolean isDatedAfterTheBeginning(ForeignRow row) {
        return row.day() != Days.NONE
                && row.day() > beginning(row.series(), row.day())
                && isAfterFirstDraw(row.day());
    }

    /** Step 4. The less else speaks for an old row, the more its id has to show. */
    private boolean idAllowsOld(ForeignRow row) {
        IdRange numbered = numberedIds.getOrDefault(row.table(), drawnIds);
        boolean isDated = row.day() != Days.NONE;
        if (predatesKeys(row) || (isDated && row.day() < beginning(row.series(), row.day()))) {
            return !numbered.endsBefore(row.id());
        }
        return isDated ? !numbered.beginsBefore(row.id()) : numbered.beginsAfter(row.id());
    }

    /** Unless the numbering has inferred keys, it has numbered no row that lacks one. */
    private boolean predatesKeys(ForeignRow row) {
        return row.lacksKey() && !hasInferredKeys;
    }

    private boolean isAfterFirstDraw(int day) {
        return firstDrawDay != NEVER
                ? day > firstDrawDay
                : takeoverDay == NEVER || day >= takeoverDay;
    }

    /**
     * Whether a restore can leave out a row with a foreign text. It must not if the text may have a
     * format that is newer than the records, because that number would be issued again.
     */
    public boolean canLeaveOut(ForeignRow row) {
        Age age = ageOf(row);
        if (row.day() == Days.NONE) {
            return age == Age.OLD
                    || (!mayHaveNewerFormat(Days.NONE) && !drawnIds.endsBefore(row.id()));
        }
        return age != Age.NEW && (predatesKeys(row) || !mayHaveNewerFormat(row.day()));
    }

    /**
     * Whether a row of an export, whose text fits no known format, is old. The text may be damaged,
     * so the row must be dated before the day of its counter's first account.
     */
    public boolean isOldText(String series, int day) {
        int begin = beginning(series, day);
        return day != Days.NONE && !mayHaveNewerFormat(day) && begin != NEVER && day < begin;
    }

    /** A new format begins only after the last period that has a counter, and after a takeover. */
    public boolean mayHaveNewerFormat(int day) {
        return numbering.per() != Per.NONE
                && (day == Days.NONE
                        || (numbering.periodStart(day) > latestPeriod
                                && (takeoverDay == NEVER || day >= takeoverDay)));
    }

    /** The earliest date among the accounts of a counter, or else of the sequence. */
    private int beginning(String series, int day) {
        return earliestDays.getOrDefault(counter(series, day), earliestDay);
    }

    private Counter counter(String series, int day) {
        return new Counter(numbering.series() ? series : "", numbering.periodStart(day));
    }

    private CounterStart start(Counter counter) {
        latestPeriod = Math.max(latestPeriod, counter.period);
        return counters.computeIfAbsent(counter, first -> new CounterStart(definition));
    }

    private CounterStart start(NumberedDocument document) {
        CounterStart start = counters.get(counter(document.series(), document.day()));
        return start != null ? start : new CounterStart(definition);
    }
}
