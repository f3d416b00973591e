package io.nextval.server.threads;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;

import io.nextval.timeouts.Timeouts;

import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

@Timeout(30)
class PeriodicTest {
    private static final Duration RUN_AGAIN = Duration.ofSeconds(2);

    @ParameterizedTest
    @ValueSource(strings = {"withDelay", "atRate", "selfPaced"})
    void anErrorIsLoggedAndTheTaskRunsAgain(String kind) throws InterruptedException {
        Logger logger = (Logger) LoggerFactory.getLogger(Periodic.class);
        ListAppender<ILoggingEvent> log = new ListAppender<>();
        log.start();
        logger.addAppender(log);
        CountDownLatch runs = new CountDownLatch(2);
        Runnable task =
                () -> {
                    runs.countDown();
                    if (runs.getCount() == 1) {
                        throw new LinkageError("planted");
                    }
                };
        ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();
        try {
            switch (kind) {
                case "withDelay" -> Periodic.withDelay(thread, kind, 0, 1, task);
                case "atRate" -> Periodic.atRate(thread, kind, 1_000_000, task);
                default ->
                        Periodic.selfPaced(
                                thread,
                                kind,
                                () -> {
                                    task.run();
                                    return 1;
                                });
            }
            assertThat(runs.await(Timeouts.scaled(RUN_AGAIN).toMillis(), TimeUnit.MILLISECONDS))
                    .as("the task ran again")
                    .isTrue();
        } finally {
            thread.shutdownNow();
            logger.detachAppender(log);
        }
        assertThat(log.list)
                .extracting(ILoggingEvent::getFormattedMessage)
                .contains("the periodic task \"" + kind + "\" failed, and will run again");
    }
}
