package io.nextval.server.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.server.command.Command;
import io.nextval.server.command.EndNumbersCommand;
import io.nextval.server.command.ForgetNumbersCommand;
import io.nextval.server.command.NumberForCommand;
import io.nextval.server.state.value.Answer;
import io.nextval.sql.error.SqlException;
import io.nextval.sql.model.SequenceDefinition;
import io.nextval.sql.model.SequenceOptions;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/**
 * The memory of a sequence with the ages that {@code nextval attach} gives an event log, in
 * simulated time. It draws a tenth of the 2,000 events a second for which the ages are chosen.
 */
@Tag("thorough")
@Tag("nightly")
@Timeout(120)
final class EventLogMemoryTest {
    private static final long AGE_SECONDS = 15 * 60;
    private static final int RATE = 200;
    private static final int SCALE = 2_000 / RATE;

    private final Invoicing group = new Invoicing(Requests.readyGroup(), 100 << 20);
    private long last;

    @Test
    void levelsOffAndGrowsOnlyByRangesUntilTheyAreForgotten() throws SqlException {
        SequenceDefinition definition =
                SequenceOptions.builder()
                        .accounts(true)
                        .keepKeysSeconds(AGE_SECONDS)
                        .summarizeAfterSeconds(AGE_SECONDS)
                        .build()
                        .resolve();
        assertThat(group.call(ticket -> Requests.createSequence(ticket, "events", definition)))
                .isInstanceOf(Answer.Done.class);
        long empty = bytes();

        long first = peakOf(20 * 60) - empty;
        long second = peakOf(20 * 60) - empty;
        assertThat(group.state().keyCount())
                .as("keys")
                .isGreaterThanOrEqualTo(RATE * (int) AGE_SECONDS);
        assertThat(SCALE * second).as("the level").isBetween(180_000_000L, 200_000_000L);
        assertThat(second - first).as("its growth").isLessThan(first / 100);

        group.pass(2_000 * AGE_SECONDS);
        assertThat(group.summarize()).isPositive();
        long ranges = bytes();
        assertThat(group.call(ticket -> new ForgetNumbersCommand(ticket, "public", "events", last)))
                .isInstanceOf(Answer.Granted.class);
        long perYear = (ranges - bytes()) * (2_000L * 365 * 86_400) / last;
        System.out.printf("level %d bytes, ranges %d bytes a year%n", SCALE * second, perYear);
        assertThat(perYear).as("the ranges of a year").isBetween(290_000_000L, 340_000_000L);
        assertThat(bytes() - empty).as("what forget leaves").isLessThan(1_000);
    }

    /** Draws and settles for some seconds, and returns the greatest use of memory. */
    private long peakOf(int seconds) {
        long peak = 0;
        for (int second = 0; second < seconds; second++) {
            List<Command> draws = new ArrayList<>();
            List<Long> numbers = new ArrayList<>();
            for (int i = 0; i < RATE; i++) {
                numbers.add(++last);
                String key = "row@key:" + new UUID(last * 0x9E3779B97F4A7C15L, last);
                draws.add(new NumberForCommand(0, false, "public", "events", key, false));
            }
            List<Answer> unusedDraws = group.apply(draws);
            Answer unusedEnd =
                    group.call(
                            ticket ->
                                    new EndNumbersCommand(
                                            ticket, "public", "events", numbers, null));
            peak = Math.max(peak, bytes());
            group.pass(1_000);
            long unusedCount = group.summarize();
        }
        return peak;
    }

    private long bytes() {
        return group.state().memory().dataBytes();
    }
}
