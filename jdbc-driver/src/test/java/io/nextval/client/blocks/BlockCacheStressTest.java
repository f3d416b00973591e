package io.nextval.client.blocks;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.client.ClientException;
import io.nextval.client.Deadline;
import io.nextval.client.settings.Assurance;
import io.nextval.wire.Granted;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/**
 * Concurrent callers mix requests for one value, for several values and direct draws, with leases
 * of milliseconds. No value is issued twice, and a call that returned before another began has the
 * earlier value.
 */
@Timeout(120)
@Tag("thorough")
class BlockCacheStressTest {
    private static final int CALLERS = 8;
    private static final int CALLS = 20_000;

    private record Call(int caller, long began, long returned, long first, long last) {}

    private final ExecutorService threads = Executors.newFixedThreadPool(CALLERS);

    @AfterEach
    void stop() {
        threads.shutdownNow();
    }

    @RepeatedTest(5)
    void issuesEachValueOnceAndInCallOrder() throws Exception {
        ScriptedSequence sequence = ScriptedSequence.ascending(20);
        assertOnceAndInOrder(sequence, List.of(sequence.cache()));
    }

    /** Some clients have slow connections, so that others overtake their reservations. */
    @RepeatedTest(5)
    void issuesEachValueOnceAndInOrderWhenClientsOvertakeEachOther() throws Exception {
        ScriptedSequence sequence = ScriptedSequence.ofImpatient(20, 50_000);
        List<BlockTaker> clients = new ArrayList<>();
        for (int i = 0; i < 4; i++) {
            clients.add(new ScriptedUser(sequence, i * 200_000L).blocks());
        }
        assertOnceAndInOrder(sequence, clients);
    }

    /** Two clients authenticate servers with different keys; the other two authenticate none. */
    @RepeatedTest(5)
    void issuesNoValueFromAServerThatTheClientDoesNotTrust() throws Exception {
        ScriptedSequence sequence = ScriptedSequence.ofImpatient(20, 50_000);
        List<ScriptedUser> users =
                List.of(
                        new ScriptedUser(sequence, 200_000, Assurance.CHECKED, "one"),
                        new ScriptedUser(sequence, 0, Assurance.NONE, "open"),
                        new ScriptedUser(sequence, 0, Assurance.CHECKED, "two"),
                        new ScriptedUser(sequence, 100_000, Assurance.ENCRYPTED, "any"));
        List<Call> calls =
                assertOnceAndInOrder(sequence, users.stream().map(ScriptedUser::blocks).toList());
        for (Call call : calls) {
            ScriptedUser user = users.get(call.caller() % users.size());
            if (user.wants() == Assurance.CHECKED) {
                assertThat(user.wasGiven(call.first()) && user.wasGiven(call.last())).isTrue();
            } else if (user.wants() == Assurance.ENCRYPTED) {
                assertThat(users.get(1).wasGiven(call.first())).isFalse();
            }
        }
    }

    private List<Call> assertOnceAndInOrder(ScriptedSequence sequence, List<BlockTaker> clients)
            throws Exception {
        long seed = Long.getLong("nextval.seed", 1);
        System.out.println("seed " + seed);
        sequence.validFor(2);
        List<Future<List<Call>>> callers = new ArrayList<>();
        for (int i = 0; i < CALLERS; i++) {
            Random random = new Random(seed + i);
            BlockTaker client = clients.get(i % clients.size());
            int caller = i;
            callers.add(threads.submit(() -> calls(caller, client, random)));
        }
        List<Call> calls = new ArrayList<>();
        for (Future<List<Call>> caller : callers) {
            calls.addAll(caller.get());
        }
        assertThat(calls).as("seed %d", seed).hasSize(CALLERS * CALLS);
        assertThat(sequence.draws()).isPositive();
        assertThat(sequence.ahead()).isPositive();
        assertEachOnce(calls, seed);
        assertOrder(calls, seed);
        return calls;
    }

    private static List<Call> calls(int caller, BlockTaker blocks, Random random)
            throws ClientException {
        List<Call> calls = new ArrayList<>();
        for (int i = 0; i < CALLS; i++) {
            int kind = random.nextInt(1_000);
            long began = System.nanoTime();
            Deadline deadline = Deadline.after(TimeUnit.SECONDS.toNanos(20));
            if (kind < 970) {
                long value = blocks.next(deadline);
                calls.add(new Call(caller, began, System.nanoTime(), value, value));
            } else {
                long count = kind < 990 ? 7 : 50;
                Granted values = blocks.next(count, deadline);
                assertThat(values.count()).isEqualTo(count);
                long last = values.value(count - 1);
                calls.add(new Call(caller, began, System.nanoTime(), values.first(), last));
            }
        }
        return calls;
    }

    private static void assertEachOnce(List<Call> calls, long seed) {
        calls.sort(Comparator.comparingLong(Call::first));
        long last = 0;
        for (Call call : calls) {
            assertThat(call.first()).as("seed %d: %s", seed, call).isGreaterThan(last);
            last = call.last();
        }
    }

    private static void assertOrder(List<Call> calls, long seed) {
        List<Call> returned = new ArrayList<>(calls);
        returned.sort(Comparator.comparingLong(Call::returned));
        calls.sort(Comparator.comparingLong(Call::began));
        long greatest = 0;
        int next = 0;
        for (Call call : calls) {
            while (returned.get(next).returned() < call.began()) {
                greatest = Math.max(greatest, returned.get(next++).last());
            }
            assertThat(call.first()).as("seed %d: %s", seed, call).isGreaterThan(greatest);
        }
    }
}
