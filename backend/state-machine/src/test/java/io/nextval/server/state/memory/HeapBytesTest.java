package io.nextval.server.state.memory;

import static io.nextval.server.state.Requests.call;
import static io.nextval.server.state.Requests.createSequence;
import static io.nextval.server.state.Requests.dropSequence;
import static io.nextval.server.state.Requests.next;
import static io.nextval.server.state.Requests.one;
import static io.nextval.server.state.Requests.plain;
import static io.nextval.server.state.Requests.readyGroup;
import static io.nextval.server.state.Requests.register;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.rules.Per;
import io.nextval.server.command.Batch;
import io.nextval.server.command.BatchCodec;
import io.nextval.server.command.Command;
import io.nextval.server.command.CommentSequenceCommand;
import io.nextval.server.command.EndNumbersCommand;
import io.nextval.server.command.GrantOnSequenceCommand;
import io.nextval.server.command.NextByNameCommand;
import io.nextval.server.command.NumberForCommand;
import io.nextval.server.command.OnCounterCommand;
import io.nextval.server.command.RememberDropsCommand;
import io.nextval.server.command.UseSequenceCommand;
import io.nextval.server.command.value.CounterChoice;
import io.nextval.server.command.value.Privileges;
import io.nextval.server.state.GroupState;
import io.nextval.server.state.Requests;
import io.nextval.server.state.TestDefinitions;
import io.nextval.server.state.value.Answer;
import io.nextval.sql.model.DataType;
import io.nextval.sql.model.Days;
import io.nextval.sql.model.Numbering;
import io.nextval.wire.Ticket;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.lang.management.ManagementFactory;
import java.lang.management.MemoryType;
import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.IntConsumer;

/** The counted size of the state is at least its real heap use, and not far above it. */
@Timeout(300)
@Tag("thorough")
@Isolated
@Tag("nightly")
class HeapBytesTest {
    /** Unpacked pages of accounts and the key table's segments, which HeapPlan counts as fixed. */
    private static final long FIXED_BYTES = 5 << 20;

    private static final long NOISE_BYTES = 1 << 20;

    private final SplittableRandom random = new SplittableRandom(1);
    private final GroupState state = readyGroup();
    private long calls;

    @Test
    void sequencesThatShareNothing() {
        one(state, new RememberDropsCommand());
        assertCounted(
                30_000,
                NOISE_BYTES,
                i -> {
                    String name = "tenant_" + i;
                    apply(
                            createSequence(
                                    ticket(),
                                    name,
                                    Requests.bounded(i, 1, 0, Long.MAX_VALUE, false)));
                    apply(next(ticket(), name, 1));
                    apply(new CommentSequenceCommand(ticket(), "public", name, "€" + text(30)));
                    apply(
                            new GrantOnSequenceCommand(
                                    ticket(),
                                    "public",
                                    name,
                                    false,
                                    Privileges.USAGE,
                                    List.of(1L, 2L, 3L)));
                    apply(new UseSequenceCommand(ticket(), "public", name, "database"));
                });
    }

    @Test
    void sequencesWithOneAccountEach() {
        assertCounted(
                30_000,
                NOISE_BYTES,
                i -> {
                    apply(createSequence(ticket(), "s" + i, MemoryBudgetTest.WITH_ACCOUNTS));
                    apply(numberFor("s" + i, "key"));
                });
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void counters(boolean withAccounts) {
        Numbering numbering = new Numbering(true, Per.NONE, 1, "", "");
        apply(
                createSequence(
                        ticket(),
                        "s",
                        TestDefinitions.of(
                                DataType.BIGINT,
                                1,
                                1,
                                1,
                                9,
                                false,
                                1,
                                true,
                                60,
                                withAccounts,
                                numbering)));
        assertCounted(
                100_000,
                NOISE_BYTES,
                i ->
                        apply(
                                new OnCounterCommand(
                                        new CounterChoice("tenant " + i, Days.NONE),
                                        false,
                                        new NextByNameCommand(ticket(), "public", "s", 1, true))));
    }

    @Test
    void keys() {
        apply(createSequence(ticket(), "s", plain()));
        assertCounted(400_000, NOISE_BYTES, i -> one(state, numberFor("s", "key " + i)));
    }

    @Test
    void accountsWithLongKeysAndReasons() {
        apply(createSequence(ticket(), "s", MemoryBudgetTest.WITH_ACCOUNTS));
        assertCounted(
                10_000,
                FIXED_BYTES,
                i -> {
                    // One character outside Latin-1 doubles the size of an unpacked text.
                    apply(numberFor("s", "€" + text(750)));
                    apply(
                            new EndNumbersCommand(
                                    ticket(), "public", "s", List.of(i + 1L), "€" + text(750)));
                });
    }

    @Test
    void droppedNames() {
        one(state, new RememberDropsCommand());
        assertCounted(
                30_000,
                NOISE_BYTES,
                i -> {
                    String name = text(90);
                    apply(createSequence(ticket(), name, Requests.cached()));
                    apply(Requests.reserve(ticket(), name, 50, 60_000));
                    apply(dropSequence(ticket(), name));
                });
    }

    @Test
    void clientsThatOnceHadManyAnswers() {
        apply(createSequence(ticket(), "s", plain()));
        assertCounted(
                16_000,
                NOISE_BYTES,
                i -> {
                    long client =
                            ((Answer.Registered) one(state, register(100 + i))).registration();
                    for (int call = 1; call <= 130; call++) {
                        one(state, next(new Ticket(client, call, call < 130 ? 1 : call), "s", 1));
                    }
                });
    }

    private void assertCounted(int times, long uncountedMax, IntConsumer step) {
        long before = heap();
        for (int i = 0; i < times; i++) {
            step.accept(i);
        }
        long real = heap() - before;
        long counted = state.memory().usage().byKind().values().stream().mapToLong(b -> b).sum();
        System.out.printf("%,d bytes counted, %,d on the heap%n", counted, real);
        assertThat(real).isBetween(counted / 2, counted + uncountedMax);
    }

    /** Through the codec, so that no two commands share a string, as on a node. */
    private void apply(Command command) {
        byte[] entry = BatchCodec.encode(new Batch(0, List.of(command)));
        assertThat(state.apply(BatchCodec.decode(ByteBuffer.wrap(entry))).get(0))
                .isNotInstanceOf(Answer.Rejected.class);
    }

    private Ticket ticket() {
        calls++;
        return new Ticket(call(1).registration(), calls, calls);
    }

    private static Command numberFor(String sequence, String key) {
        return new NumberForCommand(0, false, "public", sequence, key, false);
    }

    private String text(int bytes) {
        byte[] made = new byte[bytes];
        random.nextBytes(made);
        return Base64.getEncoder().encodeToString(made);
    }

    /**
     * The use at the end of a collection, which excludes the buffer that this thread allocates
     * next. The serial collector leaves some garbage in place at three of four full collections.
     */
    private static long heap() {
        long least = Long.MAX_VALUE;
        for (int i = 0; i < 4; i++) {
            ManagementFactory.getMemoryMXBean().gc();
            long used =
                    ManagementFactory.getMemoryPoolMXBeans().stream()
                            .filter(pool -> pool.getType() == MemoryType.HEAP)
                            .mapToLong(pool -> pool.getCollectionUsage().getUsed())
                            .sum();
            least = Math.min(least, used);
        }
        return least;
    }
}
