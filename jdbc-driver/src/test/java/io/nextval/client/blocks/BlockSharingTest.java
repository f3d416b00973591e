package io.nextval.client.blocks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.nextval.client.ClientException;
import io.nextval.client.Deadline;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/** Clients of one JVM, each with its own user, take from the same blocks. */
@Timeout(60)
class BlockSharingTest {
    private static final long SECONDS_20 = TimeUnit.SECONDS.toNanos(20);

    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final ScriptedSequence sequence = ScriptedSequence.ascending(100);
    private final ScriptedUser ann = new ScriptedUser(sequence);
    private final ScriptedUser bob = new ScriptedUser(sequence);

    @AfterEach
    void stop() {
        ann.reconnect();
        threads.shutdownNow();
    }

    private static long next(ScriptedUser user) throws ClientException {
        return user.blocks().next(Deadline.after(SECONDS_20));
    }

    private static void assertDenied(Callable<?> call) {
        assertThatThrownBy(call::call)
                .isInstanceOfSatisfying(
                        ClientException.class, e -> assertThat(e.sqlState()).isEqualTo("42501"));
    }

    @Test
    void clientsGetValuesFromSharedBlocksInCallOrder() throws Exception {
        for (int i = 1; i <= 2_000; i += 2) {
            assertThat(next(ann)).isEqualTo(i);
            assertThat(next(bob)).isEqualTo(i + 1);
        }
        assertThat(ann.reservations() + bob.reservations()).isLessThanOrEqualTo(22);
    }

    @Test
    void aUserWithoutThePrivilegeGetsNoValueFromASharedBlock() throws Exception {
        bob.revoke();
        assertThat(next(ann)).isEqualTo(1);
        assertDenied(() -> next(bob));
        assertThat(next(ann)).isEqualTo(2);
    }

    @Test
    void aRevokedUserLosesAccessWhenItsOwnLeaseExpires() throws Exception {
        sequence.validFor(200);
        assertThat(next(ann)).isEqualTo(1);
        long begun = System.nanoTime();
        assertThat(next(bob)).isEqualTo(2);
        bob.revoke();
        await().pollInterval(Duration.ofMillis(10))
                .until(
                        () -> {
                            next(ann);
                            return System.nanoTime() - begun > 220_000_000;
                        });
        assertDenied(() -> next(bob));
    }

    @Test
    void aPrivilegedUserKeepsDrawingWhileOthersReserve() throws Exception {
        sequence.validFor(100);
        long end = System.nanoTime() + 500_000_000;
        long last = 0;
        while (System.nanoTime() < end) {
            next(ann);
            long value = next(bob);
            assertThat(value).isGreaterThan(last);
            last = value;
        }
        assertThat(sequence.draws()).isZero();
    }

    @Test
    void aPermissionErrorReachesOnlyTheAffectedUser() throws Exception {
        sequence.shut();
        Future<Long> first = threads.submit(() -> next(ann));
        await().until(() -> sequence.held() == 1);
        bob.revoke();
        Future<Long> refused = threads.submit(() -> next(bob));
        Future<Long> second = threads.submit(() -> next(ann));
        sequence.open();
        assertThat(first.get() + second.get()).isEqualTo(3);
        assertDenied(
                () -> {
                    try {
                        return refused.get();
                    } catch (java.util.concurrent.ExecutionException e) {
                        throw (Exception) e.getCause();
                    }
                });
    }

    @Test
    void overtakesTheReservationOfADisconnectedClient() throws Exception {
        ann.disconnect();
        Future<Long> late = threads.submit(() -> next(ann));
        await().until(() -> ann.reservations() == 1);
        long before = next(bob);
        assertThat(late).isNotDone();
        ann.reconnect();
        assertThat(late.get()).isEqualTo(1);
        assertThat(next(bob)).as("of a call after both").isGreaterThan(before);
    }

    @Test
    void aValueThatArrivesLateIsNotFollowedByAnEarlierOne() throws Exception {
        ann.disconnect();
        Future<Long> late = threads.submit(() -> next(ann));
        await().until(() -> ann.reservations() == 1);
        next(bob);
        sequence.restart(10_000);
        ann.reconnect();
        assertThat(late.get()).isEqualTo(1);
        assertThat(next(bob))
                .as("what was reserved meanwhile may be older than the late value")
                .isGreaterThanOrEqualTo(10_000);
    }

    @Test
    void aBlockOfARecreatedSequenceDiscardsTheOldBlocks() throws Exception {
        assertThat(next(ann)).isEqualTo(1);
        sequence.recreate(8, 5_000);
        assertThat(next(bob)).isEqualTo(5_000);
        assertThat(next(ann)).isEqualTo(5_001);
        assertThat(next(bob)).isEqualTo(5_002);
    }
}
