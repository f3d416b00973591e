package io.nextval.jdbc.functions.time;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.jdbc.functions.value.ValueException;
import io.nextval.wire.IntervalValue;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.time.Instant;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

/** The readers of dates and intervals, given texts that are nearly right. */
@Timeout(60)
final class TimeTextsTest {
    private static final long SEED = 7;

    private static final SessionClock CLOCK =
            new SessionClock(ZoneId.of("Europe/Berlin"), Instant.parse("2026-01-02T03:04:05Z"));

    private static final String[] PIECES =
            ("2026-01-31|0000|9999-12-31|12:30|:|59|1|99999999999999999999|2147483647|-|+|.|/| | | |,|@|T|P|Z"
                            + "|day|mons|years|h|ago|pm|UTC|Asia/Tokyo|today|FM|HH24|th|\"|\\|FF|TZ")
                    .split("\\|", -1);

    @Test
    @Tag("thorough")
    void readsAnyTextOrRefusesIt() {
        SplittableRandom random = new SplittableRandom(SEED);
        Map<String, Integer> read = new HashMap<>();
        for (int i = 0; i < 30_000; i++) {
            StringBuilder pieces = new StringBuilder();
            for (int n = random.nextInt(7); n > 0; n--) {
                pieces.append(PIECES[random.nextInt(PIECES.length)]);
            }
            String text = pieces.toString();
            String unused = TimeFormat.format(CLOCK.now(), text, CLOCK);
            for (String type : List.of("date", "timestamp", "timestamptz", "interval")) {
                try {
                    Object value = TimeCasts.cast(text, type, CLOCK);
                    assertThat(TimeCasts.cast(TimeCasts.shown(value, CLOCK), type, CLOCK))
                            .as(text)
                            .isEqualTo(value);
                    read.merge(type, 1, Integer::sum);
                } catch (ValueException e) {
                    assertThat(e.sqlState()).as(text).startsWith("22");
                }
            }
        }
        assertThat(read)
                .hasSize(4)
                .allSatisfy((type, count) -> assertThat(count).isGreaterThan(100));
    }

    @Test
    void readsBackTheTextOfEveryInterval() {
        SplittableRandom random = new SplittableRandom(SEED);
        for (int i = 0; i < 5_000; i++) {
            IntervalValue interval =
                    new IntervalValue(
                            random.nextInt() >> random.nextInt(32),
                            random.nextInt() >> random.nextInt(32),
                            random.nextLong() >> random.nextInt(64));
            String text = interval.toString();
            assertThat(IntervalValue.parse(text)).isEqualTo(interval).hasToString(text);
            assertThat(IntervalReader.read(text, "")).isEqualTo(interval).hasToString(text);
        }
    }
}
