package io.nextval.client;

import static org.assertj.core.api.Assertions.assertThat;

import static java.util.Objects.requireNonNull;

/** The request ids of a session that copies of a JVM may share. */
@Timeout(30)
class ClientSessionTest {
    private final ClientSession session = new ClientSession(7);

    /** A busy copy would otherwise keep using the same ids as the others. */
    @Test
    void issuesNoIdAfterALostConnectionUntilItCanJump() {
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
