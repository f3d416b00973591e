package io.nextval.client.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import static java.util.Objects.requireNonNull;

import io.nextval.client.ClientLimits;
import io.nextval.client.Deadline;
import io.nextval.wire.Ticket;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.util.HashSet;
import java.util.Set;

/** Calls are numbered, and a group may forget what is below the lowest unsettled one. */
@Timeout(30)
class ClientSessionTest {
    private final ClientSession session = new ClientSession(7);

    private Ticket take() {
        Ticket ticket = session.tryTake();
        assertThat(ticket).isNotNull();
        return java.util.Objects.requireNonNull(ticket);
    }

    @Test
    void numbersOutstandingCallsConsecutively() {
        long first = take().call();

        assertThat(take()).isEqualTo(new Ticket(7, first + 1, first));
    }

    /** Unused sessions with the same registration are copies of each other. */
    @Test
    void copiesOfAnUnusedSessionShareNoRequestId() {
        Set<Long> calls = new HashSet<>();
        for (int i = 0; i < 4; i++) {
            ClientSession copy = new ClientSession(7);
            for (int call = 0; call < 3; call++) {
                calls.add(requireNonNull(copy.tryTake()).call());
            }
        }

        assertThat(calls).hasSize(12);
    }

    @Test
    void doesNotReleaseAnswersAboveAnUnsettledCall() {
        long first = take().call();
        take();
        take();
        session.acknowledge(first + 1);
        session.acknowledge(first + 2);
        session.acknowledge(first + 2);
        assertThat(take().answeredBelow()).isEqualTo(first);
        session.acknowledge(first);
        assertThat(take().answeredBelow()).isEqualTo(first + 3);
        session.acknowledge(first);
        session.acknowledge(first + 3);
        assertThat(take()).isEqualTo(new Ticket(7, first + 5, first + 4));
    }

    @Test
    void issuesNoRequestIdWhileTooManyAreOutstanding() {
        long first = take().call();
        for (int i = 1; i < ClientLimits.OUTSTANDING_CALLS_MAX; i++) {
            take();
        }
        assertThat(session.tryTake()).isNull();
        session.acknowledge(first + 1);
        assertThat(session.take(Deadline.after(1_000_000))).isNull();
        session.acknowledge(first);
        assertThat(take().answeredBelow()).isEqualTo(first + 2);
        assertThat(session.take(Deadline.after(1_000_000))).isNotNull();
        assertThat(session.tryTake()).isNull();
    }

    /** A busy copy would otherwise keep using the same ids as the others. */
    @Test
    void issuesNoIdAfterALostConnectionUntilItCanJump() {
        ClientSession session = new ClientSession(7);
        Ticket first = requireNonNull(session.tryTake());
        Ticket second = requireNonNull(session.tryTake());
        assertThat(second).isEqualTo(new Ticket(7, first.call() + 1, first.call()));

        session.drain();
        session.acknowledge(first.call());
        assertThat(session.tryTake()).isNull();
        session.acknowledge(second.call());

        Ticket next = requireNonNull(session.tryTake());
        assertThat(next.call()).isGreaterThan(second.call() + 1).isEqualTo(next.answeredBelow());
        assertThat(session.tryTake()).isEqualTo(new Ticket(7, next.call() + 1, next.call()));
    }
}
