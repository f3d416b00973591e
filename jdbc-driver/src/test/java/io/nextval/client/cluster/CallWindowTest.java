package io.nextval.client.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nextval.client.ClientException;
import io.nextval.client.Deadline;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** The order in which calls get their places. */
@Timeout(60)
class CallWindowTest {
    private static final long HOUR = TimeUnit.HOURS.toNanos(1);

    private final CallWindow window = new CallWindow(2);
    private final List<String> started = new ArrayList<>();

    private CallWindow.Place enter(int lane, String name, long timeoutNanos) {
        return window.enter(lane, Deadline.after(timeoutNanos), () -> started.add(name));
    }

    @Test
    void startsOneCallForEachFreedPlaceInArrivalOrder() {
        CallWindow.Place first = enter(1, "first", HOUR);
        CallWindow.Place withdrawn = enter(1, "withdrawn", HOUR);
        CallWindow.Place second = enter(1, "second", HOUR);
        enter(1, "third", HOUR);
        withdrawn.close();
        first.close();
        first.close();
        assertThat(started).containsExactly("first", "second");
        second.close();
        assertThat(started).containsExactly("first", "second", "third");
    }

    @Test
    void aCallThatIsNearlyOutOfTimeYieldsToTheNext() {
        CallWindow.Place first = enter(1, "first", HOUR);
        enter(1, "late", 0);
        enter(1, "patient", HOUR);
        first.close();
        assertThat(started).containsExactly("first", "patient");
    }

    @Test
    void aCancelledCallLeavesTheQueueAndKeepsItsInterrupt() {
        CallWindow.Place first = enter(1, "first", HOUR);
        Deadline deadline = Deadline.after(HOUR);
        Thread.currentThread().interrupt();
        new Thread(deadline::cancel).start();
        assertThatThrownBy(() -> window.await(1, 1, deadline))
                .hasMessageEndingWith(ClientException.NOTHING_DONE);
        assertThat(Thread.interrupted()).isTrue();
        first.close();
        assertThat(enter(1, "next", HOUR).isAdmitted()).isTrue();
    }
}
