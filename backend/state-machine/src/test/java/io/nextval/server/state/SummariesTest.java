package io.nextval.server.state;

import static io.nextval.server.state.Invoicing.DAY_MILLIS;
import static io.nextval.server.state.Invoicing.NAME;
import static io.nextval.server.state.Requests.messageOf;
import static io.nextval.server.state.Requests.sqlStateOf;

import static org.assertj.core.api.Assertions.assertThat;

import static java.util.Objects.requireNonNull;

import io.nextval.rules.SummaryHash;
import io.nextval.server.command.AlterCountersCommand;
import io.nextval.server.command.AlterSequenceCommand;
import io.nextval.server.command.EndDocumentsCommand.Document;
import io.nextval.server.command.EndNumbersCommand;
import io.nextval.server.command.FreezeCommand;
import io.nextval.server.command.OnCounterCommand;
import io.nextval.server.command.RestoreAccountsCommand;
import io.nextval.server.command.SummarizeCommand;
import io.nextval.server.command.value.AccountBatch;
import io.nextval.server.command.value.AccountEntry;
import io.nextval.server.command.value.CounterChoice;
import io.nextval.server.command.value.Summary;
import io.nextval.server.command.value.Target;
import io.nextval.server.command.value.Task;
import io.nextval.server.state.value.Answer;
import io.nextval.server.state.value.Answers;
import io.nextval.server.state.value.CodedText;
import io.nextval.server.state.view.Account;
import io.nextval.sql.model.SequenceOptions;
import io.nextval.sql.statement.AlterCounters;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.util.List;

/** The rules of SUMMARIZE AFTER. The generated histories combine them with all other commands. */
@Timeout(120)
final class SummariesTest {
    private static final String ACME = "acme";

    private final Invoicing group = new Invoicing(Requests.readyGroup(), 100 << 20);
    private final int january = group.today();
    private int drawn;

    @Test
    void openAndVoidNumbersStayWholeAndALateSettleJoinsItsNeighbours() {
        settle(3, january);
        String open = draw(january);
        settle(2, january);
        end(draw(january), "cancelled");
        settle(1, january);

        assertThat(summarizeAfterDays(29)).isZero();
        assertThat(summarizeAfterDays(3)).isEqualTo(6);
        assertThat(accounts())
                .containsExactly(
                        "1-3 summarized", "4 open", "5-6 summarized", "7 void", "8 summarized");
        assertThat(group.state().keyCount()).isEqualTo(2);

        end(open, null);
        assertThat(summarizeAfterDays(29)).as("the age counts from the settle").isZero();
        assertThat(summarizeAfterDays(3)).isEqualTo(1);
        assertThat(accounts()).containsExactly("1-6 summarized", "7 void", "8 summarized");
        assertThat(
                        group.accounts(ACME, january).stream()
                                .map(Account::summary)
                                .map(each -> each == null ? "void" : each.lastKey()))
                .containsExactly("", "void", "order 8");
    }

    @Test
    void aLaterMonthBeginsARangeAndABackDatedDocumentDoesNot() {
        settle(2, january);
        settle(1, january + 31);
        settle(1, january + 30);
        settle(1, january + 32);
        summarizeAfterDays(32);

        assertThat(accounts()).containsExactly("1-2 summarized", "3-5 summarized");
        Summary february = requireNonNull(group.accounts(ACME, january).get(1).summary());
        assertThat(List.of(february.firstDay(), february.lastDay()))
                .containsExactly(january + 30, january + 32);
    }

    @Test
    void manyPagesBecomeFewRangesInBoundedSteps() {
        settle(25_000, january);
        List<Account> before = group.accounts(ACME, january);
        SnapshotWriter underWay = group.state().beginSnapshot();
        byte[] snapshot = group.state().snapshot();
        group.pass(32 * DAY_MILLIS);

        for (SummarizeCommand command : group.due(group.wallMillis())) {
            assertThat(((Answer.Created) group.apply(command)).count()).isBetween(1, 1_024);
            assertThat(group.apply(command))
                    .as("a repeated command")
                    .isEqualTo(new Answer.Created(0));
        }

        List<Account> ranges = group.accounts(ACME, january);
        assertThat(ranges).hasSize(3).allMatch(range -> range.count() <= Summary.NUMBERS_MAX);
        assertThat(
                        ranges.stream()
                                .mapToLong(
                                        range ->
                                                requireNonNull(
                                                        requireNonNull(range.summary())
                                                                .keyDigest()))
                                .sum())
                .isEqualTo(
                        before.stream()
                                .mapToLong(
                                        one ->
                                                SummaryHash.of(
                                                        one.number(), requireNonNull(one.key())))
                                .sum());
        assertThat(group.state().keyCount()).isZero();
        assertThat(group.state().memory().dataBytes()).isLessThan(10_000);
        assertThat(underWay.<RuntimeException>writeTo((bytes, length) -> {}))
                .as("a snapshot that began before")
                .isEqualTo(snapshot.length);
    }

    @Test
    void aWallClockThatIsYearsAheadRemovesNoKey() {
        settle(2, january);
        List<SummarizeCommand> early = group.due(group.wallMillis() + 3_650 * DAY_MILLIS);

        assertThat(early).hasSize(1);
        assertThat(group.apply(early.get(0))).isEqualTo(new Answer.Created(0));
        assertThat(accounts()).containsExactly("1 settled", "2 settled");
    }

    @Test
    void summariesFreeAFullBudgetAlsoInAClosedPeriod() {
        settle(1_000, january);
        int nextYear = january + 366;
        group.call(
                ticket ->
                        new AlterCountersCommand(
                                ticket,
                                "public",
                                NAME,
                                AlterCounters.Setting.CLOSE_BEFORE,
                                nextYear));
        group.setBudget(group.state().memory().dataBytes() - 1_000);
        assertThat(sqlStateOf(group.apply(Invoicing.draw(ACME, nextYear, "new"))))
                .isEqualTo("54000");

        assertThat(summarizeAfterDays(32)).isEqualTo(1_000);

        assertThat(accounts()).containsExactly("1-1000 summarized");
        assertThat(group.apply(Invoicing.draw(ACME, nextYear, "new")))
                .isInstanceOf(Answer.Coded.class);
    }

    @Test
    void aSequenceThatIsFrozenForARenameDoesNotChange() {
        settle(2, january);
        group.pass(32 * DAY_MILLIS);
        SummarizeCommand command = group.due(group.wallMillis()).get(0);
        Task.RenameSequence rename =
                new Task.RenameSequence(
                        new Target("public", NAME), new Target("public", "bills"), 0, false, false);
        assertThat(group.apply(new FreezeCommand(1, rename, 0)))
                .isInstanceOf(Answer.Prepared.class);

        assertThat(group.apply(command)).isEqualTo(Answers.BUSY);
        assertThat(accounts()).containsExactly("1 settled", "2 settled");
    }

    @Test
    void aSummarizedNumberStaysSettled() {
        settle(3, january);
        summarizeAfterDays(32);

        assertThat(((Answer.Granted) endNumber(2, null)).first()).isZero();
        assertThat(messageOf(endNumber(2, "cancelled"))).endsWith("is settled");
        AccountEntry voided =
                new AccountEntry(AccountEntry.Kind.VOID, 2, 2, 0, 5, "", "", 5, "", "cancelled");
        assertThat(CodedText.render(messageOf(restore(voided))))
                .contains("number 2 is settled and summarized here, and void there");
        assertThat(restore(AccountEntry.stored(2, "order 2"))).isEqualTo(new Answer.Created(0));
        assertThat(group.state().keyCount()).isZero();
    }

    @Test
    void aRestoredRangeIsComparedWithWholeAccountsAndReplacesFewer() {
        settle(2, january);
        draw(january);
        Summary two = Summary.of(1, january, "order 1").plus(Summary.of(2, january, "order 2"));
        Summary redated =
                Summary.of(1, january, "order 1").plus(Summary.of(2, january + 1, "order 2"));

        assertThat(restore(AccountEntry.summarized(1, 2, 1, 5, 5, two)))
                .isEqualTo(new Answer.Created(0));
        assertThat(
                        CodedText.render(
                                messageOf(
                                        restore(AccountEntry.summarized(1, 2, 1, 5, 5, redated)))))
                .contains("the summary of the numbers 1 to 2 does not match");
        assertThat(
                        restore(
                                AccountEntry.summarized(
                                        1,
                                        3,
                                        1,
                                        5,
                                        5,
                                        two.plus(Summary.of(3, january, "order 3")))))
                .isEqualTo(new Answer.Created(1));
        group.restart();
        assertThat(accounts()).containsExactly("1-3 summarized");
        assertThat(group.state().keyCount()).isZero();
    }

    @Test
    void keysMayNotOutlastTheirAccountsAndTheRefusalIsStoredAsACode() {
        String stored =
                messageOf(alter(SequenceOptions.builder().keepKeysSeconds(31 * 86_400L).build()));

        assertThat(stored).doesNotContainPattern("[A-Z]");
        assertThat(CodedText.render(stored))
                .startsWith("SUMMARIZE AFTER '30 days' is shorter than KEEP KEYS '31 days'");
    }

    @Test
    void noSummarizeStopsCommandsThatAreUnderWay() {
        settle(2, january);
        group.pass(32 * DAY_MILLIS);
        SummarizeCommand command = group.due(group.wallMillis()).get(0);
        assertThat(alter(SequenceOptions.builder().summarizeAfterSeconds(0L).build()))
                .isEqualTo(Answers.DONE);

        assertThat(group.apply(command)).isEqualTo(new Answer.Created(0));
        assertThat(group.state().sequences().summarizes()).isFalse();
    }

    private Answer alter(SequenceOptions options) {
        return group.call(
                ticket ->
                        new AlterSequenceCommand(
                                ticket, "public", NAME, false, options, false, null));
    }

    private Answer restore(AccountEntry entry) {
        String packed =
                new AccountBatch(false, new CounterChoice(ACME, january), List.of(entry))
                        .pack()
                        .get(0);
        return group.call(ticket -> new RestoreAccountsCommand(ticket, "public", NAME, packed));
    }

    private Answer endNumber(long number, @Nullable String reason) {
        return group.call(
                ticket ->
                        new OnCounterCommand(
                                new CounterChoice(ACME, january),
                                false,
                                new EndNumbersCommand(
                                        ticket, "public", NAME, List.of(number), reason)));
    }

    private String draw(int day) {
        String key = "order " + ++drawn;
        assertThat(group.apply(Invoicing.draw(ACME, day, key))).isInstanceOf(Answer.Coded.class);
        return key;
    }

    private void end(String key, @Nullable String reason) {
        assertThat(group.end(List.of(new Document(new CounterChoice(ACME, 0), key)), reason))
                .isInstanceOf(Answer.Granted.class);
    }

    private void settle(int count, int day) {
        for (int i = 0; i < count; i++) {
            end(draw(day), null);
        }
    }

    private long summarizeAfterDays(int days) {
        group.pass(days * DAY_MILLIS);
        return group.summarize();
    }

    private List<String> accounts() {
        return group.accounts(ACME, january).stream()
                .map(
                        each ->
                                each.number()
                                        + (each.count() == 1 ? "" : "-" + each.last())
                                        + " "
                                        + each.state().word())
                .toList();
    }
}
