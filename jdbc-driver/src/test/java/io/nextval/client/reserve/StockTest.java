package io.nextval.client.reserve;

import static org.assertj.core.api.Assertions.assertThat;

import static java.util.Objects.requireNonNull;

import io.nextval.wire.Granted;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.Random;

/** The size of a reserve, in virtual time, with refills that take no time. */
@Timeout(30)
final class StockTest {
    private static final long SECOND = 1_000_000_000L;
    private static final long WINDOW = 900 * SECOND;

    private Stock stock = new Stock(WINDOW, 0);
    private long now;
    private long refilled;
    private long next = 1;
    private int refills;

    @Test
    void neverHoldsMoreThanWasUsedPlusOneAllocation() {
        long seed = Long.getLong("nextval.seed", 1);
        Random random = new Random(seed);
        for (int job = 0; job < 300; job++) {
            stock = new Stock(WINDOW, now);
            int allocation = random.nextBoolean() ? 1 : 1 + random.nextInt(100);
            long most = random.nextInt(500);
            long last = 0;
            for (int used = 1, end = random.nextInt(2_000); used < end; used++) {
                now += (long) (Math.pow(random.nextDouble(), 20) * 300 * SECOND);
                long value = take(most, allocation);
                assertThat(value).as("seed %d", seed).isGreaterThan(last);
                assertThat(stock.size())
                        .as("seed %d", seed)
                        .isLessThanOrEqualTo(used + allocation - 1)
                        .isLessThanOrEqualTo(Math.max(most, allocation));
                last = value;
            }
        }
    }

    @Test
    void aSteadyRateGetsTheWholeWindowWithOneRefillASecond() {
        for (int i = 0; i < 20 * 3_600; i++) {
            now += SECOND / 20;
            take(100_000, 1);
        }
        assertThat(stock.size()).isBetween(20L * 898, 20L * 916);
        assertThat(stock.seconds(now)).isBetween(880.0, 916.0);
        assertThat(refills).isLessThan(3_650);
    }

    @Test
    void useIsForgottenAfterTheWindow() {
        for (int i = 0; i < 1_000; i++) {
            take(100_000, 50);
        }
        now += 2 * WINDOW;
        take(100_000, 50);
        refill(100_000, 50);
        assertThat(stock.size()).isEqualTo(51);
        assertThat(take(100_000, 50)).isEqualTo(next - 51);
    }

    /** The rate wanders between a half and the whole of its highest. */
    @Test
    void aVaryingUseLosesNoValue() {
        for (long expected = 1; now < 10 * WINDOW; expected++) {
            now += (long) (SECOND / (15 + 4.9 * Math.sin((double) now / WINDOW)));
            assertThat(take(100_000, 50)).isEqualTo(expected);
        }
    }

    @Test
    void aRareUseAlwaysHasAValueAndCoversTheWindow() {
        now = WINDOW;
        for (long pause : new long[] {0, 100, 899, 5_000, 1, 86_400}) {
            now += pause * SECOND;
            take(2_000, 1);
            assertThat(stock.size()).isPositive();
            assertThat(stock.seconds(now)).isGreaterThanOrEqualTo(900);
        }
    }

    @Test
    void droppingTheSurplusOfAPartlyUsedRunRepeatsNoValue() {
        stock.add(new Granted(7, 1, 1_000, 1, null));
        for (int used = 0; used < 900; used++) {
            assertThat(stock.take(now)).isNotNull();
        }
        now += 2 * WINDOW;

        stock.dropSurplus(1, now);

        assertThat(stock.size()).isEqualTo(2);
        assertThat(requireNonNull(stock.take(now)).first()).isEqualTo(999);
    }

    @Test
    void aDiscardedStockStartsSmall() {
        for (int i = 0; i < 10_000; i++) {
            take(100_000, 50);
        }
        stock.discard(now);
        take(100_000, 50);
        assertThat(stock.size()).isEqualTo(49);
    }

    /** A MAXVALUE of 99,999 allows a reserve of 9 values. */
    @Test
    void aSmallBoundDoesNotMultiplyTheRequests() {
        for (int i = 0; i < 5_000; i++) {
            take(9, 50);
        }
        assertThat(refills).isLessThan(125);
    }

    @ParameterizedTest
    @CsvSource({
        "7, 11, 1, true",
        "7, 500, 1, true",
        "7, 10, 1, false",
        "8, 11, 1, false",
        "7, 20, 10, false"
    })
    void noticesARunThatDoesNotContinueItsValues(
            long id, long first, long increment, boolean continues) {
        stock.add(new Granted(7, 1, 10, 1, null));
        assertThat(stock.isContinuedBy(new Granted(id, first, 5, increment, null)))
                .isEqualTo(continues);
    }

    /** A restore skips ten million, or a hundredth of the remaining range. */
    @ParameterizedTest
    @CsvSource({
        "1, 9223372036854775807, 1, 100000, 100000",
        "50, 2147483647, 1, 100000, 2000",
        "-1, -9223372036854775808, 5, 100000, 100000",
        "1, 2147483647, 2047483647, 100000, 10000",
        "1, 32767, 1, 100000, 3",
        "1, 32767, 30000, 100000, 0",
        "1, 2147483647, 1, 1000000, 1000000",
        "1, 100001, 1, 1000000000, 1000"
    })
    void theBoundFollowsTheRemainingRange(
            long increment, long end, long position, long distance, long most) {
        assertThat(new SequenceFacts(true, 0, increment, end).valuesMax(distance, position))
                .isEqualTo(most);
    }

    private long take(long most, int allocation) {
        Granted value = stock.take(now);
        if (value == null) {
            refill(most, allocation);
            value = requireNonNull(stock.take(now));
        }
        if (stock.isDue(most, now - refilled)) {
            refill(most, allocation);
        }
        return value.first();
    }

    private void refill(long most, int allocation) {
        long count = stock.missing(most, allocation);
        stock.add(new Granted(7, next, count, 1, null));
        stock.dropSurplus(allocation, now);
        next += count;
        refilled = now;
        refills++;
    }
}
