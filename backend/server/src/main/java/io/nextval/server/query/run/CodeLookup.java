package io.nextval.server.query.run;

import io.nextval.server.command.value.Summary;
import io.nextval.server.state.value.Grid;
import io.nextval.server.state.view.Account;
import io.nextval.server.state.view.AccountList;
import io.nextval.server.state.view.CounterInfo;
import io.nextval.sql.model.CodeReading;
import io.nextval.sql.model.Days;
import io.nextval.sql.model.Numbering;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finds the accounts of one code in the counters of a sequence, for queries and for the web page.
 * It parses the code once, and reads only the counters whose series and period fit. Immutable.
 */
public final class CodeLookup {
    /** A summarized range with more dates than this matches by the number alone. */
    private static final int DAYS_TRIED_MAX = 366;

    private final Numbering numbering;
    private final boolean scrambles;
    private final String code;

    /** The ways to read the code, by the first day of their period. */
    private final Map<Integer, List<CodeReading>> readings;

    public CodeLookup(Numbering numbering, String code) {
        this.numbering = numbering;
        this.scrambles = numbering.scrambles();
        this.code = code;
        Stream<CodeReading> all =
                numbering.format().isEmpty()
                        ? Stream.ofNullable(CodeReading.nearest(numbering, "", code, Days.NONE))
                        : CodeReading.all(numbering, "", code, (series, day) -> true).stream();
        readings = all.collect(Collectors.groupingBy(reading -> period(reading.day())));
    }

    /** Without a format, a code is a number of any period. */
    private int period(int day) {
        return numbering.format().isEmpty() ? Days.NONE : numbering.periodStart(day);
    }

    /** The counter's account with this code, or the range that has its number; null if none. */
    public @Nullable Account in(CounterInfo counter) {
        for (CodeReading reading : readingsOf(counter)) {
            AccountList accounts =
                    reading.series().isEmpty() || reading.series().equals(counter.series())
                            ? counter.accounts()
                            : null;
            Account account = accounts == null ? null : accounts.find(reading.number());
            if (account != null && matches(reading, counter, account)) {
                return account;
            }
        }
        return null;
    }

    /** Each series scrambles its numbers in its own way, also if the code does not name it. */
    private List<CodeReading> readingsOf(CounterInfo counter) {
        int period = period(counter.periodStart());
        List<CodeReading> found = readings.getOrDefault(period, List.of());
        return scrambles && found.stream().anyMatch(reading -> reading.series().isEmpty())
                ? CodeReading.all(
                        numbering, counter.series(), code, (series, day) -> period(day) == period)
                : found;
    }

    private boolean matches(CodeReading reading, CounterInfo counter, Account account) {
        Account.Span span = account.span();
        return span != null
                ? new Grid(account.number(), span.step()).has(reading.number())
                        && fitsDates(reading, counter, account.summary())
                : Objects.equals(
                        reading.text(),
                        numbering.codeIfKnown(
                                counter.series(),
                                counter.periodStart(),
                                account.day(),
                                account.number()));
    }

    /** Whether a date of a summarized range can give the code. True for any other range. */
    private boolean fitsDates(CodeReading reading, CounterInfo counter, @Nullable Summary summary) {
        return summary == null
                || !summary.hasDates()
                || summary.lastDay() - summary.firstDay() >= DAYS_TRIED_MAX
                || IntStream.rangeClosed(summary.firstDay(), summary.lastDay())
                        .anyMatch(
                                day ->
                                        reading.text()
                                                .equals(
                                                        numbering.codeIfKnown(
                                                                counter.series(),
                                                                counter.periodStart(),
                                                                day,
                                                                reading.number())));
    }
}
