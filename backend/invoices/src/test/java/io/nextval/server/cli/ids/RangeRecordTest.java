package io.nextval.server.cli.ids;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.sql.model.QualifiedName;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.time.Instant;

@Timeout(10)
final class RangeRecordTest {
    private static final RangeRecord RECORD =
            new RangeRecord(
                    11,
                    20,
                    new QualifiedName("a/b, c", "Größe] '\n%+"),
                    "0a-1b",
                    "9f",
                    16384,
                    Instant.parse("2026-03-01T10:00:00Z"));

    @Test
    void readsAnyNameBackFromBetweenTheUsersText() {
        assertThat(RangeRecord.of("Orders [eu] " + RECORD.note() + " and more")).isEqualTo(RECORD);
    }

    @Test
    void replacesAnEarlierNoteAndKeepsTheUsersText() {
        String pending = RangeRecord.comment("Orders [eu]\n", RangeRecord.PENDING);
        assertThat(RangeRecord.of(pending)).isNull();
        assertThat(RangeRecord.comment(pending, RECORD.note()))
                .isEqualTo("Orders [eu]\n " + RECORD.note());
        assertThat(RangeRecord.comment(RECORD.note(), RECORD.note())).isEqualTo(RECORD.note());
    }

    @Test
    void takesADamagedRecordForNone() {
        assertThat(RangeRecord.of(RECORD.note().replace("11-", "99999999999999999999-"))).isNull();
        assertThat(RangeRecord.of(RECORD.note().replace("2026-03", "2026-13"))).isNull();
    }
}
