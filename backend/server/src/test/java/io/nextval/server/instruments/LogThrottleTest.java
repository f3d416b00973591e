package io.nextval.server.instruments;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.util.LogbackMDCAdapter;
import ch.qos.logback.core.read.ListAppender;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

@Timeout(30)
class LogThrottleTest {
    private static final int FLOOD = 1_000;

    private final LoggerContext context = new LoggerContext();
    private final ListAppender<ILoggingEvent> written = new ListAppender<>();
    private final List<Runnable> periodEnds = new ArrayList<>();
    private final Logger log = context.getLogger("org.apache.ratis.server");

    @BeforeEach
    void install() {
        context.setMDCAdapter(new LogbackMDCAdapter());
        LogThrottle.install(context, periodEnds::add);
        configure();
    }

    private void configure() {
        written.start();
        context.getLogger(Logger.ROOT_LOGGER_NAME).setLevel(Level.INFO);
        context.getLogger(Logger.ROOT_LOGGER_NAME).addAppender(written);
    }

    @Test
    void countsWhatItSuppressesAndHidesNoOtherMessage() {
        for (int i = 0; i < FLOOD; i++) {
            log.error("entry {} failed", i, new IOException("gap"));
        }
        log.warn("something else");
        periodEnds.remove(0).run();
        log.error("entry {} failed", FLOOD, new IOException("gap"));

        assertThat(written.list)
                .extracting(event -> event.getLevel() + " " + event.getFormattedMessage())
                .containsExactly(
                        "ERROR entry 0 failed",
                        "ERROR entry 1 failed",
                        "WARN something else",
                        "ERROR suppressed 998 repeated messages in the last minute, such as: entry 999 failed",
                        "ERROR entry 1000 failed");
    }

    @Test
    void limitsMessagesThatAllDiffer() {
        for (int i = 0; i < FLOOD; i++) {
            if (log.isWarnEnabled()) {
                log.warn("entry " + i + " failed");
            }
        }
        assertThat(written.list).hasSize(LogThrottle.LINES_PER_LOGGER);
    }

    @Test
    void limitsTheFluentApiAndOutlivesANewConfiguration() {
        context.reset();
        configure();
        for (int i = 0; i < FLOOD; i++) {
            log.atWarn().log("entry {} failed", i);
        }
        assertThat(written.list).hasSize(LogThrottle.LINES_PER_MESSAGE);
    }

    @Test
    void leavesTheAuditLogAndPlainInformationAlone() {
        for (int i = 0; i < FLOOD; i++) {
            context.getLogger(AuditLog.LOGGER).warn("event=LOGIN");
            log.info("saved");
        }
        assertThat(written.list).hasSize(2 * FLOOD);
    }
}
