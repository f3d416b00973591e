package io.nextval.server.consensus.raft;

import static io.nextval.server.state.Requests.bounded;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;

import io.nextval.rules.Per;
import io.nextval.server.state.TestDefinitions;
import io.nextval.server.state.view.SequenceInfo;
import io.nextval.server.state.view.SequenceUsage;
import io.nextval.sql.model.DataType;
import io.nextval.sql.model.Numbering;
import io.nextval.sql.model.SequenceDefinition;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.slf4j.LoggerFactory;

import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** The log warnings for sequences that are close to exhaustion. */
@Timeout(60)
class ExhaustionWarningsTest {
    private static final SequenceDefinition INT =
            TestDefinitions.of(DataType.INTEGER, 1, 1, 1, 2_147_483_647, false, 1, true);

    private final Logger logger = (Logger) LoggerFactory.getLogger(ExhaustionWarnings.class);
    private final ListAppender<ILoggingEvent> lines = new ListAppender<>();
    private long nanos;

    @BeforeEach
    void listen() {
        lines.start();
        logger.addAppender(lines);
    }

    @AfterEach
    void stop() {
        logger.detachAppender(lines);
    }

    @Test
    void reportsTheTimeLeftAndARemedy() {
        assertThat(ExhaustionWarnings.text(info("orders", INT, 1_932_735_283, 10_000)))
                .isEqualTo(
                        "sequence shop.orders has used 90 % of its numbers; 214748364 are left,"
                                + " for 2 years at the current rate. To extend it: ALTER SEQUENCE"
                                + " shop.orders AS bigint; to wrap around: ALTER"
                                + " SEQUENCE shop.orders CYCLE");
        assertThat(ExhaustionWarnings.text(info("o", bounded(1, 1, 1, 1000, false), 1000, 5)))
                .startsWith(
                        "sequence shop.o has used 99 % of its numbers; 0 are left. To extend it:")
                .contains("ALTER SEQUENCE shop.o MAXVALUE 9223372036854775807;");
        assertThat(ExhaustionWarnings.text(info("o", bounded(-1, -1, -1000, -1, false), -850, 0)))
                .startsWith(
                        "sequence shop.o has used 80 % of its numbers; 150 are left. To extend it:")
                .contains("ALTER SEQUENCE shop.o MINVALUE -9223372036854775808;");
        assertThat(
                        ExhaustionWarnings.text(
                                info("o", bounded(1, 1, 1, Long.MAX_VALUE, false), 8L << 60, 0)))
                .endsWith("left. To wrap around: ALTER SEQUENCE shop.o CYCLE");
    }

    @Test
    void givesACounterNoForecastAndDoesNotSuggestCycle() {
        Numbering tenants = new Numbering(true, Per.NONE, 1, "", "");
        SequenceDefinition definition =
                TestDefinitions.of(
                        DataType.INTEGER,
                        1,
                        1,
                        1,
                        1000,
                        false,
                        1,
                        true,
                        SequenceDefinition.KEEP_KEYS_SECONDS,
                        false,
                        tenants);
        assertThat(ExhaustionWarnings.text(info("o", definition, 900, 5)))
                .isEqualTo(
                        "a counter of sequence shop.o has used 90 % of its numbers; 100 are left."
                                + " To extend it: ALTER SEQUENCE shop.o MAXVALUE 2147483647");
    }

    @Test
    void escapesLineBreaksInASequenceName() {
        new ExhaustionWarnings(() -> nanos).tell(List.of(info("a\nb\" {}", INT, 2_000_000_000, 0)));
        assertThat(lines.list).hasSize(1);
        assertThat(lines.list.get(0).getLevel()).isEqualTo(Level.WARN);
        assertThat(lines.list.get(0).getFormattedMessage())
                .startsWith("sequence shop.\"a\\u000ab\"\" {}\" has used 90 %");
    }

    @Test
    void limitsTheWarningsPerHour() {
        ExhaustionWarnings warnings = new ExhaustionWarnings(() -> nanos);
        List<SequenceInfo> many = Collections.nCopies(16, info("s", INT, 2_000_000_000, 0));
        for (int i = 0; i < 100; i++) {
            warnings.tell(many);
        }
        assertThat(lines.list).hasSize(ExhaustionWarnings.LINES_PER_HOUR);
        assertThat(lines.list.get(ExhaustionWarnings.LINES_PER_HOUR - 1).getFormattedMessage())
                .contains(
                        "suppressed for up to an hour; to list the sequences, run: SELECT name,"
                                + " ends_in");
        nanos = TimeUnit.HOURS.toNanos(1);
        warnings.tell(many);
        assertThat(lines.list).hasSize(ExhaustionWarnings.LINES_PER_HOUR + many.size());
    }

    private static SequenceInfo info(
            String name, SequenceDefinition definition, long lastValue, long drawn) {
        return new SequenceInfo(
                1,
                "shop",
                name,
                definition,
                lastValue,
                true,
                0,
                null,
                0,
                List.of(),
                drawn,
                drawn,
                SequenceUsage.NONE);
    }
}
