package io.nextval.client;

import static org.assertj.core.api.Assertions.assertThat;

import static java.util.Objects.requireNonNull;

import io.nextval.wire.Ticket;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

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
    void numbersCallsFromOne() {
        assertThat(take()).isEqualTo(new Ticket(7, 1, 1));
        assertThat(take()).isEqualTo(new Ticket(7, 2, 1));
    }

    @Test
    void doesNotReleaseAnswersAboveAnUnsettledCall() {
        take();
        take();
        take();
        session.settle(2);
        session.settle(3);
        session.settle(3);
        assertThat(take().answeredBelow()).isEqualTo(1);
        session.settle(1);
        assertThat(take().answeredBelow()).isEqualTo(4);
        session.settle(1);
        session.settle(4);
        assertThat(take()).isEqualTo(new Ticket(7, 6, 5));
    }

    @Test
    void issuesNoRequestIdWhileTooManyAreOutstanding() {
        for (int i = 0; i < ClientLimits.OUTSTANDING_CALLS_MAX; i++) {
            take();
        }
        assertThat(session.tryTake()).isNull();
        session.settle(2);
        assertThat(session.take(Deadline.after(1_000_000))).isNull();
        session.settle(1);
        assertThat(take().answeredBelow()).isEqualTo(3);
        assertThat(session.take(Deadline.after(1_000_000))).isNotNull();
        assertThat(session.tryTake()).isNull();
    }

    /** A busy copy would otherwise keep using the same ids as the others. */
    @Test
    void issuesNoIdAfterALostConnectionUntilItCanJump() {
        ClientSession session = new ClientSession(7);
        Ticket first = requireNonNull(session.tryTake());
        Ticket second = requireNonNull(session.tryTake());
        assertThat(second).isEqualTo(new Ticket(7, 2, 1));

        session.drain();
        session.settle(first.call());
        assertThat(session.tryTake()).isNull();
        session.settle(second.call());

        Ticket next = requireNonNull(session.tryTake());
        assertThat(next.call()).isGreaterThan(3).isEqualTo(next.answeredBelow());
        assertThat(session.tryTake()).isEqualTo(new Ticket(7, next.call() + 1, next.call()));
    }
}
