package io.nextval.server.threads;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;

import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;

@Timeout(30)
class PeriodicTest {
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
            runs.await();
        } finally {
            thread.shutdownNow();
            logger.detachAppender(log);
        }
        assertThat(log.list)
                .extracting(ILoggingEvent::getFormattedMessage)
                .contains("the periodic task \"" + kind + "\" failed, and will run again");
    }
}
