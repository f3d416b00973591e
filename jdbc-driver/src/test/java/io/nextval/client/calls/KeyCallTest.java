package io.nextval.client.calls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.nextval.client.ClientException;
import io.nextval.client.Deadline;
import io.nextval.client.calls.ScriptedNode.Drop;
import io.nextval.client.calls.ScriptedNode.Ignore;
import io.nextval.client.calls.ScriptedNode.Obey;
import io.nextval.client.calls.ScriptedNode.Say;
import io.nextval.client.calls.ScriptedNode.Step;
import io.nextval.wire.Compile;
import io.nextval.wire.Execute;
import io.nextval.wire.Failure;
import io.nextval.wire.Frame;
import io.nextval.wire.Notice;
import io.nextval.wire.NumberFor;
import io.nextval.wire.Program;
import io.nextval.wire.Redirect;
import io.nextval.wire.RedirectReason;
import io.nextval.wire.Result;
import io.nextval.wire.Retry;
import io.nextval.wire.SequenceRef;
import io.nextval.wire.program.ColumnSource;
import io.nextval.wire.program.ProgramColumn;
import io.nextval.wire.program.ProgramKind;
import io.nextval.wire.program.ResultColumn;
import io.nextval.wire.program.RowSource;

import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.math.BigDecimal;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** {@code number_for} as a frame of its own, alone and pipelined. */
@Timeout(60)
class KeyCallTest {
    private static final long SECONDS_20 = TimeUnit.SECONDS.toNanos(20);
    private static final String SQL = "select number_for('orders', ?) as id";

    private final ScriptedCluster cluster = new ScriptedCluster(1);
    private final ScriptedNode node = cluster.node(0);
    private final Client client = new Client(cluster.settings(30_000));

    @AfterEach
    void close() {
        client.close();
        cluster.close();
    }

    private PreparedProgram connect() throws ClientException {
        cluster.create("orders", Long.MAX_VALUE);
        client.connect(System.nanoTime() + SECONDS_20);
        int slot = ScriptedCompiler.slot("orders");
        ColumnSource source = new ColumnSource.NumberOfKey(0, new ColumnSource.Argument(1));
        Program program =
                new Program(
                        ProgramKind.QUERY,
                        "SELECT",
                        slot,
                        List.of("text"),
                        List.of(),
                        List.of(new ProgramColumn("id", "int8", source)),
                        List.of(new SequenceRef("public", "orders", slot)),
                        RowSource.SINGLE,
                        List.of(),
                        List.of());
        node.once(Compile.class, new Say(program));
        return client.compile("public", SQL, List.of(), Deadline.after(SECONDS_20));
    }

    private Result run(PreparedProgram program, Object key) throws ClientException {
        return client.execute(program, List.of(key), Deadline.after(SECONDS_20));
    }

    private static Result row(long number, Notice... notices) {
        return new Result(
                List.of(new ResultColumn("id", "int8")),
                List.of(List.of(number)),
                -1,
                List.of(notices));
    }

    private static Failure failure(String sqlState, Retry retry) {
        return new Failure(sqlState, retry, "failure " + sqlState, "", "", 0);
    }

    private static boolean isLookup(Frame request) {
        return request instanceof Execute query && query.sql().equals(Execute.IDENTIFY);
    }

    /** Scripts the node's step for each attempt of a call, counted from 1. */
    private void attempts(IntFunction<Step> steps) {
        AtomicInteger attempt = new AtomicInteger();
        node.script(
                request ->
                        request instanceof NumberFor
                                ? steps.apply(attempt.incrementAndGet())
                                : new Obey());
    }

    private static void assertUnknown(ThrowingCallable call) {
        assertThatThrownBy(call)
                .hasMessageContaining("outcome unknown")
                .isInstanceOfSatisfying(
                        ClientException.class, e -> assertThat(e.retry()).isEqualTo(Retry.UNKNOWN));
    }

    @Test
    void sendsTheKeyWithoutTheText() throws ClientException {
        PreparedProgram program = connect();

        assertThat(run(program, "7")).isEqualTo(row(1));
        assertThat(run(program, "b")).isEqualTo(row(2));
        assertThat(run(program, 7L)).isEqualTo(row(1));
        assertThat(node.requests(Execute.class))
                .extracting(Execute::sql)
                .containsExactly(Execute.IDENTIFY);
    }

    @Test
    void returnsTheSameNumberAfterALostReply() throws ClientException {
        PreparedProgram program = connect();
        node.once(NumberFor.class, new Drop(true));

        assertThat(run(program, "a")).isEqualTo(row(1));
        assertThat(node.requests(NumberFor.class)).hasSize(2);
        assertThat(cluster.last("orders")).isEqualTo(1);
    }

    @Test
    void callsInDoubtShareTheirLookups() throws Exception {
        PreparedProgram program = connect();
        assertThat(run(program, "pins the id")).isEqualTo(row(1));
        List<FutureTask<Result>> calls =
                IntStream.range(0, 50)
                        .mapToObj(i -> new FutureTask<>(() -> run(program, "key " + i)))
                        .toList();
        List<Thread> callers = calls.stream().map(Thread::new).toList();
        AtomicInteger attempts = new AtomicInteger();
        AtomicInteger lookups = new AtomicInteger();
        node.script(
                request -> {
                    if (request instanceof NumberFor
                            && attempts.incrementAndGet() <= calls.size()) {
                        return attempts.get() < calls.size() ? new Ignore() : new Drop(false);
                    } else if (isLookup(request) && lookups.getAndIncrement() == 0) {
                        await().until(() -> callers.stream().allMatch(KeyCallTest::isInLookup));
                    }
                    return new Obey();
                });

        callers.forEach(Thread::start);
        Set<Result> rows = new HashSet<>();
        for (FutureTask<Result> call : calls) {
            rows.add(call.get());
        }
        assertThat(rows).hasSameSizeAs(calls);
        assertThat(lookups).hasValueBetween(1, calls.size() / 2);
    }

    @Test
    void theRetriesOfALookupDoNotWaitBehindTheCallsThatNeedIt() throws Exception {
        PreparedProgram program = connect();
        assertThat(run(program, "pins the id")).isEqualTo(row(1));
        List<FutureTask<Result>> calls =
                IntStream.range(0, 500)
                        .mapToObj(i -> new FutureTask<>(() -> run(program, "key " + i)))
                        .toList();
        Map<Frame, Integer> attempts = new ConcurrentHashMap<>();
        Set<Frame> pastTheFreeRetries = ConcurrentHashMap.newKeySet();
        List<Long> refusedNanos = new CopyOnWriteArrayList<>();
        int refusals = 20;
        node.script(
                request -> {
                    if (refusedNanos.size() == refusals) {
                        return new Obey();
                    } else if (request instanceof NumberFor) {
                        if (attempts.merge(request, 1, Integer::sum) > 4) {
                            pastTheFreeRetries.add(request);
                            boolean isLast = pastTheFreeRetries.size() == calls.size();
                            return isLast ? new Drop(false) : new Ignore();
                        }
                    } else if (isLookup(request) && pastTheFreeRetries.size() == calls.size()) {
                        refusedNanos.add(System.nanoTime());
                    } else {
                        return new Obey();
                    }
                    return new Say(failure("57P03", Retry.SAFE));
                });

        calls.forEach(call -> new Thread(call).start());
        for (FutureTask<Result> call : calls) {
            assertThat(call.get().rows()).hasSize(1);
        }
        // A turn for each call would take ten seconds.
        assertThat(Duration.ofNanos(refusedNanos.get(refusals - 1) - refusedNanos.get(0)))
                .isLessThan(Duration.ofSeconds(5));
    }

    private static boolean isInLookup(Thread caller) {
        return Stream.of(caller.getStackTrace())
                .anyMatch(frame -> frame.getClassName().equals(IdentityLookup.class.getName()));
    }

    @Test
    void doesNotRetryAtAnotherSequenceAfterALeaderSteppedDown() throws ClientException {
        PreparedProgram program = connect();
        attempts(
                attempt -> {
                    if (attempt > 1) {
                        return new Obey();
                    }
                    cluster.create("orders", 99);
                    return new Say(failure("57P03", Retry.SAFE));
                });

        assertUnknown(() -> run(program, "a"));
        assertThat(cluster.last("orders")).isZero();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void noticesANameThatChangesBetweenTheLookupAndTheRetry(boolean replyHasId)
            throws ClientException {
        PreparedProgram program = connect();
        attempts(
                attempt -> {
                    if (attempt == 1) {
                        return new Drop(true);
                    }
                    cluster.create("orders", 99);
                    return replyHasId ? new Obey() : new Say(row(1));
                });

        assertUnknown(() -> run(program, "a"));
    }

    @Test
    void reportsAnErrorAfterALostReplyOnlyIfTheKeyHasNoNumber() throws ClientException {
        PreparedProgram program = connect();
        attempts(n -> n == 1 ? new Drop(true) : new Say(failure("42501", Retry.NEVER)));
        assertUnknown(() -> run(program, "a"));

        attempts(n -> n == 1 ? new Drop(true) : new Say(failure("53000", Retry.SAFE)));
        assertUnknown(() -> client.execute(program, List.of("b"), Deadline.after(500_000_000)));

        attempts(n -> n == 1 ? new Drop(false) : new Say(failure("2200H", Retry.NEVER)));
        assertThatThrownBy(() -> run(program, "c")).hasMessage("failure 2200H");
    }

    @Test
    void followsItsSlotToAnotherGroup() throws ClientException {
        PreparedProgram program = connect();
        assertThat(run(program, "a")).isEqualTo(row(1));
        cluster.moveSlotsTo(2);
        node.once(NumberFor.class, new Say(new Redirect(RedirectReason.NOT_READY, 1, "")));

        assertThat(run(program, "a")).isEqualTo(row(1));
        assertThat(node.requests(NumberFor.class))
                .extracting(NumberFor::group)
                .startsWith(1, 1, 1)
                .endsWith(2);
    }

    @Test
    void leavesAKeyOfAnotherTypeToTheServer() throws ClientException {
        PreparedProgram program = connect();
        node.script(request -> isLookup(request) ? new Obey() : new Say(row(5)));

        assertThat(run(program, BigDecimal.TEN)).isEqualTo(row(5));
        assertThat(node.requests(NumberFor.class)).isEmpty();
    }

    @Test
    void passesOnWarningsAndErrors() throws ClientException {
        PreparedProgram program = connect();
        Notice warning = new Notice("01000", "the number is void");
        node.once(
                NumberFor.class,
                new Say(
                        new Result(
                                List.of(new ResultColumn("value", "int8")),
                                List.of(List.of(3L)),
                                -1,
                                List.of(warning))));
        assertThat(run(program, "a")).isEqualTo(row(3, warning));

        cluster.drop("orders");
        assertThatThrownBy(() -> run(program, "a")).hasMessageContaining("does not exist");
    }

    @Test
    void pipelinedKeysKeepTheirOrderAndSurviveALostConnection() throws ClientException {
        PreparedProgram program = connect();
        int count = 500;
        AtomicInteger seen = new AtomicInteger();
        node.script(
                request ->
                        request instanceof NumberFor && seen.incrementAndGet() == count / 2
                                ? new Drop(true)
                                : new Obey());
        List<List<@Nullable Object>> keys = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            keys.add(Collections.singletonList("key " + i));
        }

        List<KeyOutcome> results =
                client.numbersOfKeys(
                        Collections.nCopies(count, program),
                        keys,
                        ZoneOffset.UTC,
                        Deadline.after(SECONDS_20));

        assertThat(results)
                .isEqualTo(
                        LongStream.rangeClosed(1, count)
                                .mapToObj(number -> new KeyOutcome.Answered(row(number)))
                                .toList());
        assertThat(seen.get()).isGreaterThan(count);
        assertThat(cluster.last("orders")).isEqualTo(count);
    }
}
