package io.nextval.server.cli.documents.merge;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.nextval.server.command.value.AccountEntry;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.util.ArrayList;
import java.util.List;

@Timeout(30)
final class EventRangesTest {
    @Test
    void limitsTheShortRangesOfTheOldestEventsAndKeepsAllLaterOnes() {
        List<AccountEntry> entries = new ArrayList<>();
        EventRanges ranges = new EventRanges(1, 1, number -> number < 30_001, entries::add);
        for (long number = 1; number <= 40_002; number += number < 30_001 ? 2 : 1) {
            ranges.add(number, "key " + number);
        }
        ranges.end();

        assertThat(entries.subList(9_999, entries.size()))
                .extracting(AccountEntry::number, AccountEntry::last)
                .containsExactly(
                        tuple(19_999L, 19_999L), tuple(30_001L, 40_000L), tuple(40_001L, 40_002L));
    }
}
