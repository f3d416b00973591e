package io.nextval.server.state;

import static io.nextval.server.state.Requests.one;
import static io.nextval.server.state.Requests.sqlStateOf;

import static org.assertj.core.api.Assertions.assertThat;

import static java.util.Objects.requireNonNull;

import io.nextval.rules.Per;
import io.nextval.server.command.AdvanceCommand;
import io.nextval.server.command.AlterCountersCommand;
import io.nextval.server.command.AlterSequenceCommand;
import io.nextval.server.command.BarrierCommand;
import io.nextval.server.command.Command;
import io.nextval.server.command.CounterKeyCommand;
import io.nextval.server.command.EndNumbersCommand;
import io.nextval.server.command.ForgetNumbersCommand;
import io.nextval.server.command.GrantOnSequenceCommand;
import io.nextval.server.command.NextByNameCommand;
import io.nextval.server.command.NumberForCommand;
import io.nextval.server.command.OnCounterCommand;
import io.nextval.server.command.SetBudgetCommand;
import io.nextval.server.command.SetValueCommand;
import io.nextval.server.command.value.CounterChoice;
import io.nextval.server.command.value.Privileges;
import io.nextval.server.state.keys.KeyTable;
import io.nextval.server.state.value.Answer;
import io.nextval.server.state.value.Answers;
import io.nextval.server.state.value.CounterKeys;
import io.nextval.server.state.view.CounterList;
import io.nextval.server.state.view.CounterSummary;
import io.nextval.sql.model.DataType;
import io.nextval.sql.model.Days;
import io.nextval.sql.model.Numbering;
import io.nextval.sql.model.SequenceDefinition;
import io.nextval.sql.model.SequenceOptions;
import io.nextval.sql.statement.AlterCounters;
import io.nextval.wire.Ticket;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.ByteArrayOutputStream;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;

/** The counters of series and periods in the replicated state. */
@Timeout(60)
class CountersTest {
    private static final int MARCH = Days.of(LocalDate.of(2026, 3, 31));
    private static final int APRIL = MARCH + 1;
    private static final long DAY_MILLIS = 86_400_000;
    private static final Numbering MONTHLY =
            new Numbering(true, Per.MONTH, 1, "", "{series}/{YYYY}-{MM}-{DD}/{N}");

    // Two series with the same hash.
    private static final String FIRST = "t65913";
    private static final String SECOND = "t381987";

    private GroupState state = Requests.readyGroup();

    private long calls;

    private Ticket ticket() {
        calls++;
        return new Ticket(Requests.CLIENT, calls, calls);
    }

    private void create(boolean accounts) {
        SequenceDefinition definition =
                TestDefinitions.of(
                        DataType.BIGINT,
                        1,
                        1,
                        1,
                        Requests.MAX,
                        false,
                        1,
                        true,
                        86_400,
                        accounts,
                        MONTHLY);
        assertThat(one(state, Requests.createSequence(ticket(), "s", definition)))
                .isEqualTo(Answers.DONE);
    }

    private Command.Ticketed draw(String series, int day) {
        return new OnCounterCommand(
                new CounterChoice(series, day),
                true,
                new NextByNameCommand(ticket(), "public", "s", 1, true));
    }

    private static Command key(String series, int day, String key) {
        return new CounterKeyCommand(
                new CounterChoice(series, day),
                true,
                new NumberForCommand(0, false, "public", "s", key, false));
    }

    private Answer on(String series, int day, Command.Ticketed command) {
        return one(state, new OnCounterCommand(new CounterChoice(series, day), false, command));
    }

    private String code(Command command) {
        Answer answer = one(state, command);
        return answer instanceof Answer.Coded coded ? coded.code() : sqlStateOf(answer);
    }

    private Answer alter(AlterCounters.Setting setting, long value) {
        return one(state, new AlterCountersCommand(ticket(), "public", "s", setting, value));
    }

    private CounterSummary summary() {
        return requireNonNull(requireNonNull(state.sequenceInfo("public", "s")).counters());
    }

    private void endAndForget(String series, int day, long number) {
        on(series, day, new EndNumbersCommand(ticket(), "public", "s", List.of(number), null));
        on(series, day, new ForgetNumbersCommand(ticket(), "public", "s", number));
    }

    /** The sums that were kept step by step must equal those that a snapshot's reader computes. */
    private void restart() {
        GroupState restored = GroupState.restore(state.snapshot());
        assertThat(restored.snapshot()).isEqualTo(state.snapshot());
        assertThat(restored.sequences().dataBytes()).isEqualTo(state.sequences().dataBytes());
        assertThat(restored.sequenceInfos()).isEqualTo(state.sequenceInfos());
        state = restored;
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6})
    void randomHistoriesAgreeWithAModelAndWithTheirSnapshots(long seed) {
        Random random = new Random(seed);
        create(seed % 2 == 0);
        Map<String, Long> last = new HashMap<>();
        Map<String, String> keys = new HashMap<>();
        int closedBefore = 0;
        int known = 0;
        SnapshotWriter early = state.beginSnapshot();
        byte[] earlyBytes = state.snapshot();
        for (int step = 0; step < 3_000; step++) {
            String series = "t" + random.nextInt(seed <= 2 ? 4 : 150);
            int day = MARCH + random.nextInt(120);
            LocalDate date = Days.date(day);
            String counter = series + YearMonth.from(date);
            String next = series + "/" + date + "/" + (last.getOrDefault(counter, 0L) + 1);
            String key = random.nextBoolean() ? "k" + random.nextInt(8) : null;
            int what = random.nextInt(100);
            if (what < 80) {
                String first = keys.get(series + " " + key);
                String expected = first != null ? first : day < closedBefore ? "55000" : next;
                assertThat(code(key == null ? draw(series, day) : key(series, day, key)))
                        .as("seed %d, step %d", seed, step)
                        .isEqualTo(expected);
                known += first == null ? 0 : 1;
                if (first == null && day >= closedBefore) {
                    last.merge(counter, 1L, Long::sum);
                    keys.put(series + " " + key, key == null ? null : next);
                }
            } else if (what < 85 && day >= closedBefore) {
                long value = last.merge(counter, 10L, Long::sum);
                on(series, day, new AdvanceCommand(ticket(), "public", "s", value, "moved"));
            } else if (what < 95) {
                endAndForget(series, day, 1 + random.nextInt(2));
            } else if (what == 95 && step > 1_500) {
                closedBefore = Math.max(closedBefore, MARCH) + 3;
                assertThat(alter(AlterCounters.Setting.CLOSE_BEFORE, closedBefore))
                        .isEqualTo(Answers.DONE);
            } else if (what == 96) {
                assertThat(bytes(early)).as("a snapshot that began earlier").isEqualTo(earlyBytes);
                earlyBytes = state.snapshot();
                early = state.beginSnapshot();
            } else if (what == 97) {
                restart();
            }
        }
        assertThat(known).isPositive();
        assertThat(closedBefore).isGreaterThan(APRIL);
        SequenceOptions without = SequenceOptions.builder().accounts(false).build();
        one(state, new AlterSequenceCommand(ticket(), "public", "s", false, without, false, null));
        restart();
        one(state, Requests.dropSequence(ticket(), "s"));
        restart();
    }

    private static byte[] bytes(SnapshotWriter writer) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        writer.writeTo((bytes, length) -> out.write(bytes, 0, length));
        return out.toByteArray();
    }

    @Test
    void aRetryGetsItsFirstTextAfterASnapshotAndOnAnotherDate() {
        create(false);
        alter(AlterCounters.Setting.NEW_COUNTERS_SKIP, 10);
        OnCounterCommand first = (OnCounterCommand) draw("a", MARCH);
        Answer answer = one(state, first);
        restart();
        assertThat(
                        one(
                                state,
                                new OnCounterCommand(
                                        new CounterChoice("a", APRIL), true, first.command())))
                .isEqualTo(answer);
        assertThat(requireNonNull(((Answer.Coded) answer).warning()).sqlState()).isEqualTo("01NV5");
        assertThat(code(draw("a", MARCH))).isEqualTo("a/2026-03-31/12");
        assertThat(summary().count()).isEqualTo(1);
    }

    @Test
    void closeFreesACounterOnceItsAccountsAreForgotten() {
        create(true);
        code(draw("a", MARCH));
        code(draw("b", MARCH));
        code(draw("a", APRIL));
        endAndForget("b", MARCH, 1);
        endAndForget("a", APRIL, 1);
        alter(AlterCounters.Setting.CLOSE_BEFORE, APRIL + 1);
        assertThat(summary().count()).as("one with an account, one of an open period").isEqualTo(2);
        endAndForget("a", MARCH, 1);
        assertThat(summary().count()).isEqualTo(1);
        assertThat(code(draw("a", APRIL))).isEqualTo("55000");
        assertThat(code(draw("a", APRIL + 1))).isEqualTo("a/2026-04-02/2");
        restart();
    }

    @Test
    void aKeyStaysAsLongAsTheAccountInItsOwnCounter() {
        create(true);
        code(key("a", MARCH, "kept"));
        code(key("a", APRIL, "gone"));
        code(key("b", MARCH, "gone"));
        endAndForget("a", APRIL, 1);
        endAndForget("b", MARCH, 1);
        for (int i = 0; i <= KeyTable.SEGMENTS; i++) {
            one(state, 2 * DAY_MILLIS + i * 1_000L, new BarrierCommand(1, 1));
        }
        assertThat(state.keyCount()).isEqualTo(1);
        assertThat(state.sequences().keys().tags().size()).isEqualTo(1);
        assertThat(code(key("a", APRIL, "kept"))).isEqualTo("a/2026-03-31/1");
        assertThat(code(key("a", APRIL, "gone"))).isEqualTo("a/2026-04-01/2");
    }

    @Test
    void aFullBudgetRefusesNewCountersOnly() {
        create(false);
        long bytes = state.sequences().dataBytes() + 20_000;
        one(state, new SetBudgetCommand(1 << 30, bytes, 1 << 20, bytes));
        int created = 0;
        while (!code(draw("t" + created, MARCH)).equals("54000")) {
            created++;
        }
        assertThat(created).isBetween(50, 200);
        assertThat(summary().count()).isEqualTo(created);
        assertThat(state.sequences().dataBytes()).isLessThanOrEqualTo(bytes);
        assertThat(code(draw("t0", MARCH))).isEqualTo("t0/2026-03-31/2");
        alter(AlterCounters.Setting.CLOSE_BEFORE, APRIL);
        assertThat(code(draw("t" + created, APRIL))).endsWith("/1");
    }

    @Test
    void privilegesCoverAllCounters() {
        create(false);
        assertThat(code(Requests.as(7, draw("a", MARCH)))).isEqualTo("42501");
        one(
                state,
                new GrantOnSequenceCommand(
                        ticket(), "public", "s", false, Privileges.USAGE, List.of(7L)));
        assertThat(code(Requests.as(7, draw("a", MARCH)))).isEqualTo("a/2026-03-31/1");
        Command set =
                new OnCounterCommand(
                        new CounterChoice("a", MARCH),
                        false,
                        new SetValueCommand(ticket(), "public", "s", 9, true));
        assertThat(code(Requests.as(7, set))).isEqualTo("42501");
        Command close =
                new AlterCountersCommand(
                        ticket(), "public", "s", AlterCounters.Setting.CLOSE_BEFORE, APRIL);
        assertThat(code(Requests.as(7, close))).isEqualTo("42501");
    }

    @Test
    void seriesWithTheSameHashHaveTheirOwnCounters() {
        assertThat(CounterKeys.key(FIRST, MARCH)).isEqualTo(CounterKeys.key(SECOND, MARCH));
        create(true);
        code(draw(SECOND, MARCH));
        code(draw(FIRST, MARCH));
        restart();
        assertThat(code(draw(SECOND, MARCH))).endsWith("/2");
        endAndForget(FIRST, MARCH, 1);
        alter(AlterCounters.Setting.CLOSE_BEFORE, APRIL);
        CounterList counters = state.sequenceList().counters(name -> true).get(0);
        assertThat(counters.find(FIRST, MARCH - 30)).isNull();
        assertThat(requireNonNull(counters.find(SECOND, MARCH - 30)).lastValue()).isEqualTo(2);
    }

    @Test
    void setvalForgetsNoKeyOfAnotherSeriesWithTheSameHash() {
        create(false);
        String code = code(key(SECOND, MARCH, "k"));
        code(draw(FIRST, MARCH));
        Answer back = on(FIRST, MARCH, new SetValueCommand(ticket(), "public", "s", 1, false));
        assertThat(sqlStateOf(back)).isEqualTo("55000");
        assertThat(code(key(SECOND, MARCH, "k"))).isEqualTo(code);
    }
}
