package io.nextval.client.calls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nextval.client.ClientException;
import io.nextval.client.Deadline;
import io.nextval.client.calls.ScriptedNode.Drop;
import io.nextval.client.calls.ScriptedNode.Ignore;
import io.nextval.client.calls.ScriptedNode.Obey;
import io.nextval.client.calls.ScriptedNode.Say;
import io.nextval.client.calls.ScriptedNode.Step;
import io.nextval.wire.Execute;
import io.nextval.wire.Failure;
import io.nextval.wire.Frame;
import io.nextval.wire.Granted;
import io.nextval.wire.NumberFor;
import io.nextval.wire.Pong;
import io.nextval.wire.Result;
import io.nextval.wire.Retry;
import io.nextval.wire.program.ResultColumn;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.math.BigDecimal;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import java.util.stream.LongStream;

/** Interrupted batches of calls with a key, which are sent as frames or as text. */
@Timeout(60)
class KeyBatchRetryTest {
    private static final int KEYS = 200;
    private static final int HALF = KEYS / 2;
    private static final long SECONDS_40 = TimeUnit.SECONDS.toNanos(40);

    private final ScriptedCluster cluster = new ScriptedCluster(2);
    private final AtomicInteger draws = new AtomicInteger();
    private final AtomicInteger lookups = new AtomicInteger();
    private Client client = cluster.patientClient();

    enum Fault {
        CRASH,
        CUT,
        TRANSFER,
        STEP_DOWN,
        SLOT_MOVE
    }

    @AfterEach
    void close() {
        client.close();
        cluster.close();
    }

    /**
     * No retry gets a reply until all have arrived, so they cannot have waited for each other. The
     * connection is then cut, and the batch ends in one more round.
     */
    @ParameterizedTest
    @CsvSource({
        "CRASH, false",
        "CRASH, true",
        "CUT, false",
        "CUT, true",
        "TRANSFER, false",
        "TRANSFER, true",
        "STEP_DOWN, false",
        "STEP_DOWN, true",
        "SLOT_MOVE, false"
    })
    void sendsTheRestAgainWithoutWaitingForReplies(Fault fault, boolean asText) throws Exception {
        boolean losesRequests = fault == Fault.CRASH || fault == Fault.CUT;
        int firstRound = losesRequests ? HALF + 1 : KEYS;
        AtomicBoolean holds = new AtomicBoolean(true);
        script(
                draw -> {
                    if (draw == HALF + 1) {
                        begin(fault);
                    }
                    if (draw <= HALF) {
                        return new Obey();
                    } else if (draw <= firstRound) {
                        return during(fault);
                    }
                    return holds.get() ? new Ignore() : new Obey();
                });
        FutureTask<List<KeyOutcome>> batch = start(asText, "a");

        await().pollInterval(Duration.ofMillis(10))
                .atMost(Duration.ofSeconds(20))
                .until(() -> attemptsOfLastKey() == (losesRequests ? 1 : 2));
        holds.set(false);
        cluster.node(0).dropConnections();
        cluster.node(1).dropConnections();

        assertInOrder(batch.get());
        assertThat(lookups).hasValueLessThanOrEqualTo(10);
    }

    /** The batch reads its keys as it goes, so a key can let another call find the move. */
    @Test
    void keepsTheOrderIfTheClientLearnsOfASlotMoveDuringARound() throws Exception {
        client.connect(System.nanoTime() + SECONDS_40);
        PreparedProgram other = plan("b");
        List<PreparedProgram> programs = Collections.nCopies(KEYS, plan("a"));
        cluster.moveSlotsTo(2);
        List<List<@Nullable Object>> keys =
                new AbstractList<>() {
                    @Override
                    public List<@Nullable Object> get(int index) {
                        List<@Nullable Object> key = Collections.singletonList("" + index);
                        if (index == HALF) {
                            assertThat(number(draw(List.of(other), List.of(key)).get(0))).isOne();
                        }
                        return key;
                    }

                    @Override
                    public int size() {
                        return KEYS;
                    }
                };

        assertInOrder(draw(programs, keys));
    }

    private long attemptsOfLastKey() {
        return requests().stream().filter(each -> ("" + KEYS).equals(keyOf(each))).count();
    }

    private void begin(Fault fault) {
        switch (fault) {
            case CRASH, TRANSFER, STEP_DOWN -> cluster.leader(1);
            case SLOT_MOVE -> cluster.moveSlotsTo(2);
            case CUT -> {}
        }
    }

    private static Step during(Fault fault) {
        return switch (fault) {
            case CRASH, CUT -> new Drop(false);
            case TRANSFER, SLOT_MOVE -> new Obey();
            case STEP_DOWN -> new Say(new Failure("57P03", Retry.SAFE, "stepped down", "", "", 0));
        };
    }

    /** The old leader answers pings, but no draw. */
    @Test
    void leavesAFormerLeaderWithAllCallsAtOnce() throws Exception {
        client.close();
        client = ScriptedCluster.patientClient(cluster.settings(2_000));
        script(
                draw -> {
                    if (draw == KEYS) {
                        cluster.leader(1);
                    }
                    return draw > HALF && draw <= KEYS ? new Ignore() : new Obey();
                });

        assertInOrder(start(true, "a").get());
        assertThat(lookups).hasValueLessThanOrEqualTo(10);
    }

    @Test
    void sendsARoundAsOneFrame() throws Exception {
        script(draw -> new Obey());

        assertInOrder(start(false, "a").get());
        assertThat(cluster.node(0).orderedFrames()).isOne();
    }

    /** The call that retries alone gets a reply that leaves its outcome unknown. */
    @Test
    void doesNotRetryCallsAfterOneThatTheApplicationMayRepeat() throws Exception {
        Say busy = new Say(new Failure("53000", Retry.SAFE, "too many wait", "", "", 0));
        script(
                draw ->
                        draw <= 2 * KEYS
                                ? busy
                                : draw == 2 * KEYS + 1 ? new Say(new Pong()) : new Obey());

        List<KeyOutcome> outcomes = start(false, "a").get();

        assertThat(cluster.last("a")).isZero();
        assertThat(outcomes.get(0)).matches(KeyBatchRetryTest::isUnknown);
        assertThat(outcomes.subList(1, KEYS))
                .allMatch(
                        each ->
                                each instanceof KeyOutcome.Failed failed
                                        && failed.error().retry() == Retry.SAFE);
    }

    @ParameterizedTest
    @ValueSource(strings = {"54000", "2200H"})
    void doesNotRetryCallsAfterOneThatHasMetALimit(String sqlState) throws Exception {
        Say limit = new Say(new Failure(sqlState, Retry.NEVER, "used up", "", "", 0));
        Say busy = new Say(new Failure("53000", Retry.SAFE, "too many wait", "", "", 0));
        script(draw -> draw == 1 ? limit : draw <= KEYS ? busy : new Obey());

        assertThat(start(false, "a").get()).allMatch(KeyOutcome.Failed.class::isInstance);
        assertThat(cluster.last("a")).isZero();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void doesNotRetryAtASequenceThatWasCreatedAgain(boolean asText) throws Exception {
        script(
                draw -> {
                    if (draw == KEYS) {
                        cluster.create("a", KEYS);
                    }
                    return firstRoundLost(draw);
                });

        assertThat(start(asText, "a").get()).hasSize(KEYS).allMatch(KeyBatchRetryTest::isUnknown);
        assertThat(cluster.last("a")).isZero();
        assertThat(lookups).hasValue(2);
    }

    /** A text's reply does not name its sequence, so even those before the change are in doubt. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void acceptsNoNumberOfASequenceThatTookTheNameDuringTheRetry(boolean asText) throws Exception {
        script(
                draw -> {
                    if (draw == KEYS + HALF + 1) {
                        cluster.create("a", KEYS);
                    }
                    return firstRoundLost(draw);
                });

        List<KeyOutcome> outcomes = start(asText, "a").get();

        assertThat(outcomes.subList(0, HALF)).allMatch(each -> isUnknown(each) == asText);
        assertThat(outcomes.subList(HALF, KEYS)).allMatch(KeyBatchRetryTest::isUnknown);
    }

    @Test
    void comparesEachSequenceOfABatchByItself() throws Exception {
        script(
                draw -> {
                    if (draw == KEYS) {
                        cluster.create("b", KEYS);
                    }
                    return firstRoundLost(draw);
                });

        List<KeyOutcome> outcomes = start(false, "a", "b").get();

        for (int i = 0; i < HALF; i++) {
            assertThat(number(outcomes.get(2 * i))).isEqualTo(i + 1);
            assertThat(outcomes.get(2 * i + 1)).matches(KeyBatchRetryTest::isUnknown);
        }
        assertThat(cluster.last("b")).isZero();
        assertThat(lookups).hasValue(4);
    }

    @Test
    void letsOneCallWaitForANodeThatKeepsRefusing() throws Exception {
        Say busy = new Say(new Failure("53000", Retry.SAFE, "too many wait", "", "", 0));
        script(draw -> draw <= 2 * KEYS + 5 ? busy : new Obey());

        assertInOrder(start(false, "a").get());
        assertThat(draws).hasValue(3 * KEYS + 5);
    }

    private static Step firstRoundLost(int draw) {
        if (draw == KEYS) {
            return new Drop(false);
        }
        return draw < KEYS ? new Ignore() : new Obey();
    }

    /** Scripts the step for each draw that reaches a node, counted from 1. */
    private void script(IntFunction<Step> steps) {

        for (ScriptedNode node : List.of(cluster.node(0), cluster.node(1))) {
            node.script(
                    request -> {
                        if (isDraw(request)) {
                            Step step = steps.apply(draws.incrementAndGet());
                            return step instanceof Obey && request instanceof Execute
                                    ? new Say(numberOfText(node, request))
                                    : step;
                        } else if (request instanceof Execute) {
                            lookups.incrementAndGet();
                        }
                        return new Obey();
                    });
        }
    }

    private Frame numberOfText(ScriptedNode node, Frame text) {
        Frame reply = cluster.execute(node, new NumberFor(1, "public", "a", "" + keyOf(text)));
        return reply instanceof Granted granted
                ? new Result(
                        List.of(new ResultColumn("number_for", "int8")),
                        List.of(List.of(granted.first())),
                        -1,
                        List.of())
                : reply;
    }

    private List<Frame> requests() {
        List<Frame> all = new ArrayList<>(cluster.node(0).requests());
        all.addAll(cluster.node(1).requests());
        return all;
    }

    private static boolean isDraw(Frame request) {
        return keyOf(request) != null;
    }

    private static @Nullable String keyOf(Frame request) {
        if (request instanceof Execute text && !text.sql().equals(Execute.IDENTIFY)) {
            return String.valueOf(text.parameters().get(0));
        }
        return request instanceof NumberFor frame ? frame.key() : null;
    }

    /** Starts a batch whose calls take turns among the sequences. */
    private FutureTask<List<KeyOutcome>> start(boolean asText, String... sequences)
            throws ClientException {
        client.connect(System.nanoTime() + SECONDS_40);
        List<PreparedProgram> plans = new ArrayList<>();
        for (String name : sequences) {
            plans.add(plan(name));
        }
        List<PreparedProgram> programs = new ArrayList<>();
        List<List<@Nullable Object>> keys = new ArrayList<>();
        for (int i = 0; i < KEYS; i++) {
            programs.add(plans.get(i % plans.size()));
            keys.add(Collections.singletonList(asText ? new BigDecimal(i + 1) : "" + (i + 1)));
        }
        FutureTask<List<KeyOutcome>> batch = new FutureTask<>(() -> draw(programs, keys));
        new Thread(batch, "batch").start();
        return batch;
    }

    /** Creates a sequence, and compiles its call. */
    private PreparedProgram plan(String name) throws ClientException {
        cluster.create(name, Long.MAX_VALUE);
        String sql = "select number_for('" + name + "', ?)";
        return client.compile("public", sql, List.of(), Deadline.after(SECONDS_40));
    }

    private List<KeyOutcome> draw(
            List<PreparedProgram> programs, List<List<@Nullable Object>> keys) {
        return client.numbersOfKeys(programs, keys, ZoneOffset.UTC, Deadline.after(SECONDS_40));
    }

    private void assertInOrder(List<KeyOutcome> outcomes) {
        assertThat(outcomes.stream().map(KeyBatchRetryTest::number))
                .isEqualTo(LongStream.rangeClosed(1, KEYS).boxed().toList());
        assertThat(cluster.last("a")).isEqualTo(KEYS);
    }

    private static long number(KeyOutcome outcome) {
        assertThat(outcome).isInstanceOf(KeyOutcome.Answered.class);
        return Long.parseLong("" + ((KeyOutcome.Answered) outcome).result().rows().get(0).get(0));
    }

    private static boolean isUnknown(KeyOutcome outcome) {
        return outcome instanceof KeyOutcome.Failed failed
                && failed.error().retry() == Retry.UNKNOWN;
    }
}
