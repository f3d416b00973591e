package io.nextval.numbering.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import static java.util.Objects.requireNonNull;

import io.nextval.numbering.NumberRef;
import io.nextval.numbering.SequenceName;
import io.nextval.numbering.ledger.Account;
import io.nextval.numbering.ledger.KeyedDraws.Call;
import io.nextval.numbering.ledger.KeyedDraws.Drawn;
import io.nextval.rules.Per;
import io.nextval.server.command.Batch;
import io.nextval.server.command.Command;
import io.nextval.server.command.CounterKeyCommand;
import io.nextval.server.command.EndDocumentsCommand;
import io.nextval.server.command.NumberForCommand;
import io.nextval.server.command.SetQuotaCommand;
import io.nextval.server.command.value.CounterChoice;
import io.nextval.server.state.GroupState;
import io.nextval.server.state.Requests;
import io.nextval.server.state.sequences.commands.DueSummaries;
import io.nextval.server.state.value.Answer;
import io.nextval.server.state.view.AccountList;
import io.nextval.sql.model.DataType;
import io.nextval.sql.model.Days;
import io.nextval.sql.model.Numbering;
import io.nextval.sql.model.SequenceDefinition;
import io.nextval.wire.Ticket;

import org.jspecify.annotations.Nullable;

import java.sql.SQLException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.Spliterators;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/** The real state machine of one group, with one sequence. Its texts name their series. */
final class StateMachine {
    private static final String FORMAT = "{series}-{YY}-{N}";

    static final SequenceName SEQUENCE = new SequenceName("public", "invoices");
    private static final String NAME = SEQUENCE.name();
    private static final long START_MILLIS = 1_800_000_000_000L;

    private final GroupState state = Requests.readyGroup();
    private final VirtualTime time;
    private final Numbering numbering;
    private final long summarizeAfterSeconds;
    private final DueSummaries leader = new DueSummaries();

    /** The accounts that ranges have replaced, as they were. */
    private final List<Account> summarized = new ArrayList<>();

    private long calls;
    private @Nullable List<Account> accounts;

    /** While it is set, every draw is refused. */
    boolean isExhausted;

    StateMachine(VirtualTime time, long summarizeAfterSeconds) {
        this(time, summarizeAfterSeconds, new Numbering(true, Per.YEAR, 1, "", FORMAT));
    }

    /** With a sequence that has no series and no periods. */
    static StateMachine forEvents(VirtualTime time) {
        return new StateMachine(time, 0, new Numbering(false, Per.NONE, 1, "", "{N}"));
    }

    private StateMachine(VirtualTime time, long summarizeAfterSeconds, Numbering numbering) {
        this.numbering = numbering;
        this.summarizeAfterSeconds = summarizeAfterSeconds;
        this.time = time;
        SequenceDefinition definition =
                new SequenceDefinition(
                        DataType.BIGINT,
                        1,
                        1,
                        1,
                        Long.MAX_VALUE,
                        false,
                        1,
                        true,
                        summarizeAfterSeconds > 0
                                ? summarizeAfterSeconds
                                : SequenceDefinition.KEEP_KEYS_SECONDS,
                        true,
                        numbering,
                        false,
                        false,
                        summarizeAfterSeconds,
                        false);
        assertThat(apply(Requests.createSequence(ticket(), NAME, definition)))
                .isNotInstanceOf(Answer.Rejected.class);
    }

    private Ticket ticket() {
        calls++;
        return new Ticket(Requests.call(1).registration(), calls, calls);
    }

    private long wallMillis() {
        return START_MILLIS + TimeUnit.NANOSECONDS.toMillis(time.now());
    }

    private Answer apply(Command command) {
        return state.apply(new Batch(wallMillis() - START_MILLIS, wallMillis(), List.of(command)))
                .get(0);
    }

    Drawn draw(Call call) {
        if (isExhausted) {
            return new Drawn("", false, new SQLException("the sequence is exhausted", "2200H"));
        }
        Answer answer =
                apply(
                        new CounterKeyCommand(
                                new CounterChoice(
                                        call.seriesOrEmpty(),
                                        call.date() == null
                                                ? Days.NONE
                                                : Days.of(LocalDate.parse(call.date()))),
                                true,
                                new NumberForCommand(0, false, "public", NAME, call.key(), false)));
        if (answer instanceof Answer.Rejected rejected) {
            return new Drawn("", false, new SQLException(rejected.message(), rejected.sqlState()));
        }
        Answer.Coded coded = (Answer.Coded) answer;
        if (coded.value().increment() != 0) {
            accounts = null;
        }
        return new Drawn(coded.code(), coded.value().increment() != 0, null);
    }

    /** Returns how many of the numbers were open. */
    long settle(List<NumberRef> numbers) {
        Set<NumberRef> open =
                accounts().stream()
                        .filter(Account::isOpen)
                        .map(Account::keyRef)
                        .collect(Collectors.toSet());
        return numbers.stream().filter(number -> end(number, null, open.remove(number))).count();
    }

    /** Returns whether the number was open. */
    boolean end(NumberRef number, String reason) {
        return end(number, reason, withKey(number).anyMatch(Account::isOpen));
    }

    private boolean end(NumberRef number, @Nullable String reason, boolean wasOpen) {
        accounts = null;
        Answer answer =
                apply(
                        new EndDocumentsCommand(
                                ticket(),
                                "public",
                                NAME,
                                EndDocumentsCommand.By.KEY,
                                List.of(
                                        new EndDocumentsCommand.Document(
                                                new CounterChoice(number.series(), Days.NONE),
                                                number.text())),
                                reason));
        assertThat(!wasOpen || !(answer instanceof Answer.Rejected)).as("%s", answer).isTrue();
        return wasOpen;
    }

    /** A negative quota is the default one. */
    void setQuota(long accounts) {
        assertThat(apply(new SetQuotaCommand(ticket(), "public", NAME, null, accounts)))
                .isNotInstanceOf(Answer.Rejected.class);
    }

    boolean summarizes() {
        return summarizeAfterSeconds > 0;
    }

    /** Applies the commands that the leader would propose, and returns how many accounts went. */
    int summarize() {
        List<Account> gone = new ArrayList<>(accounts());
        for (Command command : leader.find(state.sequences().view(), wallMillis())) {
            assertThat(apply(command)).isNotInstanceOf(Answer.Rejected.class);
            accounts = null;
        }
        gone.removeAll(accounts());
        summarized.addAll(gone);
        return gone.size();
    }

    List<Account> summarized() {
        return summarized;
    }

    /** Also those that are summarized by now. */
    Stream<Account> everyAccount() {
        return Stream.concat(accounts().stream(), summarized.stream());
    }

    Account find(NumberRef key) {
        return withKey(key).findFirst().orElseThrow();
    }

    private Stream<Account> withKey(NumberRef key) {
        return everyAccount()
                .filter(
                        account ->
                                account.key().equals(key.text())
                                        && account.series().equals(key.series()));
    }

    /** All whole accounts, with the age 0. */
    List<Account> accounts() {
        List<Account> all = accounts;
        if (all == null) {
            List<Account> read = new ArrayList<>();

            state.sequenceList()
                    .counters(each -> true)
                    .forEach(
                            list ->
                                    list.from(0)
                                            .forEachRemaining(
                                                    counter ->
                                                            add(
                                                                    counter.accounts(),
                                                                    counter.series(),
                                                                    counter.periodStart(),
                                                                    read)));
            state.sequenceList()
                    .accounts(each -> true)
                    .forEach(own -> add(own.accounts(), "", Days.NONE, read));
            read.sort(Comparator.comparing(Account::series).thenComparing(Account::number));

            all = read;
            accounts = all;
        }
        return all;
    }

    /** Some accounts, with their ages. */
    List<Account> select(Predicate<Account> condition) {
        return accounts().stream()
                .filter(condition)
                .map(
                        it ->
                                new Account(
                                        it.sequence(),
                                        it.series(),
                                        it.periodStart(),
                                        it.number(),
                                        it.code(),
                                        it.key(),
                                        it.date(),
                                        it.state(),
                                        it.drawnMillis(),
                                        wallMillis() - it.drawnMillis()))
                .toList();
    }

    private void add(@Nullable AccountList list, String series, int period, List<Account> all) {
        if (list != null) {
            StreamSupport.stream(
                            Spliterators.spliteratorUnknownSize(
                                    list.between(Long.MIN_VALUE, Long.MAX_VALUE, false, false), 0),
                            false)
                    .filter(account -> account.summary() == null)
                    .forEach(
                            account ->
                                    all.add(
                                            new Account(
                                                    SEQUENCE,
                                                    series,
                                                    text(period),
                                                    account.number(),
                                                    requireNonNull(
                                                            numbering.codeIfKnown(
                                                                    series,
                                                                    period,
                                                                    account.day(),
                                                                    account.number())),
                                                    requireNonNull(account.key()),
                                                    text(account.day()),
                                                    account.state().word(),
                                                    account.drawnMillis(),
                                                    0)));
        }
    }

    private static String text(int day) {
        return day == Days.NONE ? "" : Days.text(day);
    }
}
