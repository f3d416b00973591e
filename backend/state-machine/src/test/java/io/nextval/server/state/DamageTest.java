package io.nextval.server.state;

import static io.nextval.server.state.Requests.messageOf;
import static io.nextval.server.state.Requests.sqlStateOf;

import static org.assertj.core.api.Assertions.assertThat;

import static java.util.Objects.requireNonNull;

import io.nextval.server.command.AdvanceCommand;
import io.nextval.server.command.AdvanceCountersCommand;
import io.nextval.server.command.AlterSequenceCommand;
import io.nextval.server.command.ChunkCommand;
import io.nextval.server.command.Command;
import io.nextval.server.command.CounterKeyCommand;
import io.nextval.server.command.EndNumbersCommand;
import io.nextval.server.command.FinishTaskCommand;
import io.nextval.server.command.NumberForCommand;
import io.nextval.server.command.OfferCommand;
import io.nextval.server.command.OnCounterCommand;
import io.nextval.server.command.SetValueCommand;
import io.nextval.server.command.value.CounterChoice;
import io.nextval.server.command.value.Task;
import io.nextval.server.command.value.TransferSize;
import io.nextval.server.state.model.History;
import io.nextval.server.state.model.ModelCluster;
import io.nextval.server.state.snapshot.SnapshotFormat;
import io.nextval.server.state.value.Answer;
import io.nextval.server.state.value.Answers;
import io.nextval.server.state.value.SequenceName;
import io.nextval.server.state.value.Slots;
import io.nextval.server.state.view.Account;
import io.nextval.server.state.view.CounterList;
import io.nextval.server.state.view.SequenceInfo;
import io.nextval.sql.model.Days;
import io.nextval.sql.model.SequenceOptions;
import io.nextval.sql.statement.AdvanceCounters;
import io.nextval.wire.Ticket;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.function.Function;
import java.util.zip.CRC32C;

/** Sequences that break an invariant, and the commands that could break one. */
final class DamageTest {

    private static final CounterChoice X = new CounterChoice("x", Days.NONE);
    private static final CounterChoice Y = new CounterChoice("y", Days.NONE);

    private static final SequenceName NAME = new SequenceName("public", "s");

    private final History history = new History(1, History.Kind.RELEASED, 1);
    private final ModelCluster cluster = history.cluster();

    private Answer on(CounterChoice counter, Function<Ticket, Command.Ticketed> command) {
        return cluster.run(
                "s", ticket -> new OnCounterCommand(counter, false, command.apply(ticket)));
    }

    private Answer key(CounterChoice counter, String key) {
        return cluster.run(
                "s",
                ticket ->
                        new CounterKeyCommand(
                                counter,
                                false,
                                new NumberForCommand(0, false, "public", "s", key, false)));
    }

    private Answer advance(long value) {
        return on(X, ticket -> new AdvanceCommand(ticket, "public", "s", value, "repair"));
    }

    private Answer increment(long step) {
        SequenceOptions options = SequenceOptions.builder().increment(step).build();
        return cluster.run(
                "s",
                ticket ->
                        new AlterSequenceCommand(
                                ticket, "public", "s", false, options, false, null));
    }

    private static long value(Answer answer) {
        return (answer instanceof Answer.Warned warned ? warned.value() : (Answer.Granted) answer)
                .first();
    }

    private GroupState group() {
        return cluster.group(cluster.owner("s"));
    }

    @Test
    void advanceCountersLeavesACounterThatHasPassedTheValue() {
        cluster.check();
        history.putCounterBehindAccounts("s");
        increment(1);

        assertThat(value(key(X, "c"))).isEqualTo(12);
        assertThat(value(key(X, "b"))).isEqualTo(11);
    }

    @Test
    void entriesOfTheLastReleaseKeepTheirEffect() {
        history.putCounterBehindAccounts("s");

        assertThat(value(key(X, "c"))).isEqualTo(15);
        assertThat(group().snapshot()[4]).isLessThan((byte) SnapshotFormat.WITH_INVARIANTS);
    }

    @Test
    void onlyTheDamagedCounterRefusesDrawsUntilItIsMovedPastItsAccounts() {
        history.putCounterBehindAccounts("s");
        cluster.restart(cluster.owner("s"));
        cluster.check();

        assertThat(key(X, "c"))
                .isInstanceOfSatisfying(
                        Answer.Rejected.class,
                        refusal -> {
                            assertThat(refusal.sqlState()).isEqualTo("55000");
                            assertThat(refusal.hint())
                                    .endsWith("SELECT advance('public.s', 11, series => 'x')");
                        });
        assertThat(value(key(X, "b"))).isEqualTo(11);
        assertThat(value(key(Y, "c"))).isEqualTo(1);
        assertThat(messageOf(advance(10))).contains("is damaged");
        assertThat(value(advance(11))).isEqualTo(11);
        assertThat(value(key(X, "c"))).isEqualTo(21);
        assertThat(group().sequences().damage().count()).isZero();
    }

    @Test
    void setvalAndAdvanceCountersRepairToo() {
        history.putCounterBehindAccounts("s");
        history.putCounterBehindAccounts("t");
        cluster.check();

        on(X, ticket -> new SetValueCommand(ticket, "public", "s", 12, false));
        cluster.run(
                "t",
                ticket ->
                        new AdvanceCountersCommand(
                                ticket,
                                "public",
                                "t",
                                List.of(new AdvanceCounters.Position("x", Days.NONE, 12, false))));

        assertThat(value(key(X, "c"))).isEqualTo(12);
        assertThat(requireNonNull(cluster.info("t")).isDamaged()).isFalse();
        assertThat(cluster.counters("t").get(0).lastValue()).isEqualTo(12);
    }

    @Test
    void aNumberThatWasIssuedTwiceKeepsBothKeysAndIsNamedByTheRepair() {
        history.putCounterBehindAccounts("s");
        increment(3);
        assertThat(List.of(value(key(X, "c")), value(key(X, "d")))).containsExactly(8L, 11L);
        cluster.check();
        cluster.restart(cluster.owner("s"));
        assertThat(requireNonNull(cluster.counters("s").get(0).accounts()).count()).isEqualTo(4);
        assertThat(
                        sqlStateOf(
                                on(
                                        X,
                                        ticket ->
                                                new EndNumbersCommand(
                                                        ticket,
                                                        "public",
                                                        "s",
                                                        List.of(11L),
                                                        null))))
                .isEqualTo("55000");

        Answer repaired = advance(11);

        assertThat(((Answer.Warned) repaired).warning().message())
                .endsWith("first account of each: 11");
        assertThat(
                        requireNonNull(cluster.counters("s").get(0).accounts())
                                .between(0, 99, false, false))
                .toIterable()
                .map(Account::key)
                .containsExactly("a", "c", "b");
        assertThat(List.of(value(key(X, "d")), value(key(X, "e")))).containsExactly(11L, 14L);
    }

    @Test
    void reversingASequenceForgetsTheKeysThatItWillPassAgain() {
        cluster.check();
        cluster.run("s", ticket -> Requests.createSequence(ticket, "s", Requests.plain()));
        List.of("a", "b").forEach(key -> key(CounterChoice.NONE, key));

        Answer reversed = increment(-1);

        assertThat(((Answer.Done) reversed).notices().get(0).message())
                .startsWith("forgot 1 idempotency key");
        assertThat(value(key(CounterChoice.NONE, "b"))).isEqualTo(2);
    }

    @Test
    void aDumpBeforeTheFirstCheckShowsARepairedCounterAndChangesNothing() {
        history.putCounterBehindAccounts("s");
        byte[] before = group().snapshot();

        CounterList dumped =
                requireNonNull(group().counters().listRepaired(NAME, group().logTimeMillis()));

        assertThat(requireNonNull(dumped.find("x", Days.NONE)).lastValue()).isEqualTo(11);
        assertThat(group().snapshot()).isEqualTo(before);
        assertThat(value(key(X, "c"))).isEqualTo(15);
    }

    @Test
    void aDumpBeforeTheFirstCheckShowsASequenceAsTheCheckWill() {
        cluster.run("s", ticket -> Requests.createSequence(ticket, "s", Requests.plain()));
        List.of("a", "b", "c")
                .forEach(
                        key ->
                                cluster.run(
                                        "s",
                                        ticket ->
                                                new NumberForCommand(
                                                        0, false, "public", "s", key, false)));
        increment(-1);
        byte[] before = group().snapshot();

        SequenceInfo dumped =
                group().counters()
                        .sequencesForDump(group().logTimeMillis())
                        .first(NAME::equals, SequenceName.BY_SCHEMA, 1)
                        .get(0);

        assertThat(group().snapshot()).isEqualTo(before);
        assertThat(dumped.isDamaged()).isTrue();
        cluster.check();
        assertThat(dumped.repaired().lastValue())
                .isEqualTo(requireNonNull(cluster.info("s")).repaired().lastValue())
                .isEqualTo(1);
    }

    /** Only a fault of this release could write such a snapshot. */
    @Test
    void aReplicaThatReadsUnrecordedDamageAsksForACheckAndDrawsNothing() {
        history.putCounterBehindAccounts("s");
        group().sequences().damage().setEnforced();

        cluster.restart(cluster.owner("s"));

        assertThat(group().sequences().damage().wantsCheck()).isTrue();
        assertThat(messageOf(key(X, "c"))).contains("is damaged");
        cluster.check();
        assertThat(group().sequences().damage().wantsCheck()).isFalse();
    }

    @Test
    void theTargetOfAMoveRefusesACopyThatItCannotRead() {
        cluster.check();
        int slot = Slots.of("public", "s");
        int target = cluster.owner("s") % ModelCluster.GROUPS + 1;
        Task.Transfer move = new Task.MoveSlots(slot, slot, cluster.owner("s"), target);
        byte[] garbage = {1, 1, 1};
        CRC32C checksum = new CRC32C();
        checksum.update(garbage);
        cluster.submit(target, new OfferCommand(1, move, 7, TransferSize.NONE));

        Answer answer =
                cluster.submit(
                        target, new ChunkCommand(1, 7, 0, garbage, (int) checksum.getValue()));

        assertThat(((Answer.Prepared) answer).finding().allowsTransfer()).isFalse();
        assertThat(cluster.submit(target, new FinishTaskCommand(1, false))).isEqualTo(Answers.DONE);
    }
}
