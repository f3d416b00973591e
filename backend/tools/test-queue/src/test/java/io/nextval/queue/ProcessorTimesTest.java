package io.nextval.queue;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
final class ProcessorTimesTest {
    private final ProcessorTimes before = ProcessorTimes.parse("cpu  10 10 10 10 10 0 0 0 0 0");

    @Test
    void backgroundWorkIsNoLoad() {
        assertThat(ProcessorTimes.parse("cpu  30 70 15 20 15 0 0 0 7 0").loadSince(before))
                .isEqualTo(0.25);
    }

    @Test
    void anUnknownLoadCountsAsFull() {
        assertThat(before.loadSince(before)).isOne();
    }
}
