package io.nextval.server.endpoint.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.embedded.EmbeddedChannel;
import io.nextval.server.config.ServerLimits;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.util.concurrent.TimeUnit;

@Timeout(10)
final class HttpConnectionsTest {
    private static final long LATE_MILLIS = 100;

    private final HttpConnections connections = new HttpConnections(1);
    private final EmbeddedChannel channel = new EmbeddedChannel();

    private void pass(long millis) {
        channel.advanceTimeBy(millis, TimeUnit.MILLISECONDS);
        channel.runScheduledPendingTasks();
    }

    @Test
    void endsAConnectionThatIsNotUsedAgain() {
        channel.freezeTime();
        connections.admit(channel);
        connections.awaitAnswer(channel);
        connections.awaitNextRequest(channel);
        pass(ServerLimits.HTTP_IDLE_MILLIS.value() - 1);
        assertThat(channel.isOpen()).isTrue();
        pass(1);
        pass(LATE_MILLIS);
        assertThat(channel.isOpen()).isFalse();
    }

    @Test
    void readsWhatCameInTimeThoughTheLoopWasLate() {
        channel.freezeTime();
        connections.admit(channel);
        pass(10 * ServerLimits.HTTP_MILLIS.value());
        connections.awaitAnswer(channel);
        pass(LATE_MILLIS);
        assertThat(channel.isOpen()).isTrue();
    }
}
