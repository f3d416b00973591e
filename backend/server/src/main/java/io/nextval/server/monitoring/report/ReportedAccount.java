package io.nextval.server.monitoring.report;

import io.nextval.server.command.Summary;
import io.nextval.server.state.view.Account;
import io.nextval.server.state.view.CounterInfo;
import io.nextval.sql.Numbering;

import org.jspecify.annotations.Nullable;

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
    /** An account that is not a summarized range. */
    public ReportedAccount(String series, int period, long number, long last, long count, Account.State state, String key, String code, int day, String drawnBy, long drawnMillis, String endedBy, long endedMillis, String reason) {
        this(series, period, number, last, count, state, key, code, day, drawnBy, drawnMillis, endedBy, endedMillis, reason, null);
    }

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
                text(account.reason()), account.summary());
    }

    private static String text(@Nullable String text) {
        return text == null ? "" : text;
    }
}
