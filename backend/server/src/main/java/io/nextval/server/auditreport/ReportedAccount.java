package io.nextval.server.auditreport;

import io.nextval.server.command.value.Summary;
import io.nextval.server.state.view.Account;
import io.nextval.server.state.view.CounterInfo;
import io.nextval.sql.model.Days;
import io.nextval.sql.model.Numbering;

import org.jspecify.annotations.Nullable;

import java.time.YearMonth;
import java.util.Set;
import java.util.function.LongFunction;

/**
 * One account as {@code nextval.numbers} shows it. An absent text is empty, an unknown time is 0,
 * and dates are those of {@code Days}.
 *
 * @param last the last number of a skipped or summarized range; otherwise {@code number}
 * @param day the date of the document
 * @param summary the digests of a summarized range; otherwise null
 */
public record ReportedAccount(
        String series,
        int period,
        long number,
        long last,
        long count,
        Account.State state,
        String key,
        String code,
        int day,
        String drawnBy,
        long drawnMillis,
        String endedBy,
        long endedMillis,
        String reason,
        @Nullable Summary summary) {
    /** What the cluster records if the user gives no reason. */
    private static final Set<String> DEFAULT_REASONS =
            Set.of("advance", "ADVANCE COUNTERS", "setval", "RESTART");

    /**
     * Describes an account of a counter.
     *
     * @param users returns the name for a user's id
     */
    public static ReportedAccount of(
            Numbering numbering, CounterInfo counter, Account account, LongFunction<String> users) {
        return new ReportedAccount(
                counter.series(),
                counter.periodStart(),
                account.number(),
                account.last(),
                account.count(),
                account.state(),
                text(account.key()),
                text(
                        numbering.codeIfKnown(
                                counter.series(),
                                counter.periodStart(),
                                account.day(),
                                account.number())),
                account.day(),
                users.apply(account.drawer()),
                account.drawnMillis(),
                account.open() ? "" : users.apply(account.ender()),
                account.endedMillis(),
                text(account.reason()),
                account.summary());
    }

    /** Whether its numbers are settled, with or without a summary. */
    public boolean isSettled() {
        return state == Account.State.SETTLED || state == Account.State.SUMMARIZED;
    }

    /** Whether both are accounts of one counter. */
    public boolean isOfCounter(ReportedAccount other) {
        return period == other.period && series.equals(other.series);
    }

    /**
     * Whether it was created without a draw, as by a restore. Releases before 0.2.0 recorded no
     * times at all, so an account that has ended at an unknown time does not count.
     */
    public boolean isRestored() {
        return drawnMillis == 0 && (endedMillis != 0 || state == Account.State.OPEN);
    }

    /** The dates of a summarized range, as in "2026-04-01 to 2026-04-30"; empty if it has none. */
    public String dates() {
        if (summary == null || !summary.hasDates()) {
            return "";
        }
        return Days.text(summary.firstDay())
                + (summary.firstDay() == summary.lastDay()
                        ? ""
                        : " to " + Days.text(summary.lastDay()));
    }

    /** The text of its first number; empty if that is unknown. */
    public String firstCode(Numbering numbering) {
        return summary == null || !code.isEmpty() ? code : codeOf(numbering, number);
    }

    /**
     * The text of a number of this range; empty if that needs a date or a secret that is unknown.
     */
    public String codeOf(Numbering numbering, long of) {
        if (numbering.lacksSecret()) {
            return "";
        }
        String known = numbering.codeIfKnown(series, period, day, of);
        if (known != null
                || summary == null
                || !summary.hasDates()
                || !YearMonth.from(Days.date(summary.firstDay()))
                        .equals(YearMonth.from(Days.date(summary.lastDay())))) {
            return text(known);
        }
        // Within a month, no field of a format returns to an earlier value.
        String first = text(numbering.codeIfKnown(series, period, summary.firstDay(), of));
        return first.equals(numbering.codeIfKnown(series, period, summary.lastDay(), of))
                ? first
                : "";
    }

    private static String text(@Nullable String text) {
        return text == null ? "" : text;
    }

    /** Whether a user has skipped these numbers without saying why. */
    public boolean lacksReason() {
        return state == Account.State.SKIPPED && DEFAULT_REASONS.contains(reason);
    }
}
