package io.nextval.server.state;

import static io.nextval.server.state.Requests.createSequence;
import static io.nextval.server.state.Requests.next;
import static io.nextval.server.state.Requests.one;
import static io.nextval.server.state.Requests.plain;
import static io.nextval.server.state.Requests.readyGroup;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.wire.Ticket;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.lang.management.ManagementFactory;

/** Measures how long the start of a snapshot blocks the applying thread, in CPU time. */
@Timeout(120)
class LargeStateTest {
    private static final int SEQUENCES = 100_000;
    private static final long NANOS_MAX = 10_000_000;

    @Test
    void aSnapshotOfAHundredThousandSequencesDoesNotStallTheApplyingThread() {
        GroupState state = readyGroup();
        for (int i = 1; i <= SEQUENCES; i++) {
            one(state, createSequence(new Ticket(Requests.CLIENT, i, i), "s" + i, plain()));
        }
        long shortest = Long.MAX_VALUE;
        for (int i = 1; i <= 10; i++) {
            int call = SEQUENCES + i;
            long begin = cpuNanos();
            SnapshotWriter unused = state.beginSnapshot();
            one(state, next(new Ticket(Requests.CLIENT, call, call), "s" + i, 1));
            shortest = Math.min(shortest, cpuNanos() - begin);
        }
        assertThat(shortest).isLessThan(NANOS_MAX);
    }

    private static long cpuNanos() {
        return ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
    }
}
