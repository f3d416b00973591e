package io.nextval.server.cli.documents;

import io.nextval.numbering.RowKey;
import io.nextval.server.command.AccountEntry;
import io.nextval.server.command.CounterChoice;
import io.nextval.server.command.Summary;
import io.nextval.sql.Days;
import io.nextval.sql.Numbering;
import io.nextval.sql.SequenceDefinition;

import org.jspecify.annotations.Nullable;

import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Knows where the accounts of a sequence begin, and so tells the rows that were numbered before
 * that, by hand or by an earlier system. The caller passes all counters and accounts first. One
 * thread.
 */
public final class FirstAccounts {
    /** Until so many days after its end, a period commonly gets back-dated documents. */
    private static final int BACKDATED_DAYS_MAX = 90;

    private final SequenceDefinition definition;
    private final Numbering numbering;
    private final Map<Counter, First> counters = new HashMap<>();
    private final int today = Days.of(LocalDate.now(ZoneOffset.UTC));
    private @Nullable Integer latestPeriod;
    private @Nullable Integer firstDay;
    private long firstDrawMillis = Long.MAX_VALUE;
    private long leastId = Long.MAX_VALUE;
    private long greatestId = Long.MIN_VALUE;
    private long greatestKeyedId = Long.MIN_VALUE;
    private boolean hasInferredKeys;

    /** When {@code nextval attach} first took over a counter; null if it has not. */
    private @Nullable Integer takeoverDay;

    private record Counter(String series, int period) {}

    /** The first number of a counter that has an account, and the earliest date of any. */
    private static final class First {
        long number;
        @Nullable Integer day;

        /** The skipped ranges that may have been taken over. */
        final List<AccountEntry> ranges = new ArrayList<>(0);

        First(long number) {
            this.number = number;
        }
    }

    public FirstAccounts(SequenceDefinition definition) {
        this.definition = definition;
        this.numbering = definition.numbering();
    }

    /** Takes the date of a counter, which may have no accounts. */
    public void addCounter(int day) {
        int period = numbering.periodStart(day);
        latestPeriod = latestPeriod == null ? period : Math.max(latestPeriod, period);
    }

    /**
     * Takes an account, or the beginning of a range.
     *
     * @param counterDay any date of its counter
     * @param day that of its document; {@link Days#NONE} if it has none
     * @param drawnMillis 0 if it is unknown
     * @param key null if the numbering has not drawn it
     */
    public void add(
            String series,
            int counterDay,
            long number,
            int day,
            long drawnMillis,
            @Nullable RowKey key) {
        addCounter(counterDay);
        First first =
                counters.computeIfAbsent(counter(series, counterDay), any -> new First(number));
        first.number = isBefore(number, first.number) ? number : first.number;
        if (day != Days.NONE) {
            first.day = first.day == null ? day : Math.min(first.day, day);
            firstDay = firstDay == null ? day : Math.min(firstDay, day);
        }
        if (drawnMillis != 0) {
            firstDrawMillis = Math.min(firstDrawMillis, drawnMillis);
        }
        hasInferredKeys |= key != null && !key.name().equals(RowKey.KEYED);
        Long integer = key == null ? null : integer(key.id());
        if (integer != null) {
            leastId = Math.min(leastId, integer);
            greatestId = Math.max(greatestId, integer);
        }
    }

    /** Takes the time of a range that {@code nextval attach} has skipped. */
    public void addTakeover(long millis) {
        takeoverDay = takeoverDay == null ? dayOf(millis) : Math.min(takeoverDay, dayOf(millis));
    }

    /** Takes the id of a row that was numbered under its own key, which does not contain the id. */
    public void addKeyedId(String id) {
        Long integer = integer(id);
        greatestKeyedId = integer == null ? greatestKeyedId : Math.max(greatestKeyedId, integer);
    }

    /** Takes an entry of a dump or a cluster. A margin begins where the accounts end. */
    void add(CounterChoice counter, AccountEntry entry, @Nullable RowKey key) {
        Summary range = entry.summary();
        if (entry.kind() != AccountEntry.Kind.MARGIN) {
            int day = range == null ? entry.day() : range.firstDay();
            long drawnMillis = entry.kind() == AccountEntry.Kind.SKIPPED ? 0 : entry.drawnMillis();
            add(counter.series(), counter.day(), entry.number(), day, drawnMillis, key);
        }
        boolean isRecorded = entry.reason().equals(Takeover.REASON);
        if (entry.kind() == AccountEntry.Kind.SKIPPED
                && (isRecorded || Takeover.isUnexplained(entry.reason()))) {
            Objects.requireNonNull(counters.get(counter(counter.series(), counter.day())))
                    .ranges
                    .add(entry);
            if (isRecorded) {
                addTakeover(Math.max(entry.drawnMillis(), entry.endedMillis()));
            }
        }
    }

    private Counter counter(String series, int day) {
        return new Counter(numbering.series() ? series : "", numbering.periodStart(day));
    }

    private boolean isBefore(long number, long other) {
        return definition.increment() > 0 ? number < other : number > other;
    }

    private static @Nullable Long integer(String id) {
        return id.isEmpty() || id.length() > 18 || !id.chars().allMatch(c -> c >= '0' && c <= '9')
                ? null
                : (Long) Long.parseLong(id);
    }

    public boolean hasAccounts(Document document) {
        return counters.containsKey(counter(document.series(), document.day()));
    }

    /** Whether no account of a document's counter has its number, or an earlier one. */
    public boolean precedesAccounts(Document document) {
        First first = counters.get(counter(document.series(), document.day()));
        return first == null || isBefore(document.number(), first.number);
    }

    /** Whether {@code nextval attach} has taken over any counter. */
    boolean hasTakeover() {
        return takeoverDay != null;
    }

    /**
     * Whether a document's number lies in a range that {@code nextval attach} has skipped.
     *
     * @param orAdvanced whether a range without a reason counts too, if the counter begins with it
     */
    boolean isTakenOver(Document document, boolean orAdvanced) {
        First first = counters.get(counter(document.series(), document.day()));
        if (first == null) {
            return false;
        }
        for (AccountEntry range : first.ranges) {
            if (!isBefore(document.number(), range.number())
                    && !isBefore(range.last(), document.number())) {
                return range.reason().equals(Takeover.REASON)
                        || (orAdvanced && range.number() == first.number);
            }
        }
        return false;
    }

    /** Whether a number is one that the sequence never reaches, such as the placeholder 0. */
    public boolean precedesStart(Document document) {
        return isBefore(document.number(), definition.start());
    }

    /**
     * Whether a document of an unknown counter is probably older than all accounts. It may also be
     * new and back-dated, so the caller must not rely on it for a position.
     */
    public boolean seemsOld(Document document) {
        Long id = integer(document.id());
        int day = document.statedDay() != Days.NONE ? document.statedDay() : document.day();
        boolean hasIds = id != null && leastId <= greatestId;
        if (day == Days.NONE) {
            return id != null && hasIds && id < leastId;
        } else if (firstDay == null) {
            return numbering.per() != Numbering.Per.NONE
                    && numbering.periodEnd(numbering.periodStart(day)) < today - BACKDATED_DAYS_MAX;
        }
        return day < firstDay && !(id != null && hasIds && id > greatestId);
    }

    /**
     * Whether a row of an export, whose text fits no known format, is older than the accounts. The
     * text may be damaged, so the row must be dated before the day of its counter's first account.
     */
    boolean isOldText(String series, int day) {
        Integer begin = beginning(series, day);
        return day != Days.NONE && !mayHaveNewerFormat(day) && begin != null && day < begin;
    }

    /**
     * As {@link #isOldText}, for a row of a described table. Nothing has damaged its text, so it
     * may be dated up to the day on which the numbering began. A row without a key is older than
     * the key column, and so than any number that was drawn with a key.
     *
     * @param isCurrent whether these are all accounts of a running cluster, so that no format is
     *     missing
     */
    public boolean isOldRow(ForeignRow row, boolean isCurrent) {
        int day = row.day();
        boolean hasDraws = firstDrawMillis != Long.MAX_VALUE;
        if (row.lacksKey() && !hasInferredKeys && (takeoverDay != null || !hasDraws)) {
            return true;
        } else if (day == Days.NONE) {
            Long id = integer(row.id());
            long greatest = Math.max(greatestId, greatestKeyedId);
            return (numbering.per() == Numbering.Per.NONE || takeoverDay != null)
                    && (id == null || greatest == Long.MIN_VALUE || id < greatest);
        } else if (takeoverDay != null && day < takeoverDay) {
            return true;
        }
        Integer begin = beginning(row.series(), day);
        return (isCurrent || !mayHaveNewerFormat(day))
                && (begin == null || day <= begin || (hasDraws && day <= dayOf(firstDrawMillis)));
    }

    private static int dayOf(long millis) {
        return Days.of(LocalDate.ofInstant(Instant.ofEpochMilli(millis), ZoneOffset.UTC));
    }

    private @Nullable Integer beginning(String series, int day) {
        First first = counters.get(counter(series, day));
        return first != null && first.day != null ? first.day : firstDay;
    }

    /** A new format begins only after the last period that has a counter. */
    private boolean mayHaveNewerFormat(int day) {
        return numbering.per() != Numbering.Per.NONE
                && (latestPeriod == null || numbering.periodStart(day) > latestPeriod);
    }
}
