package io.nextval.sql.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.rules.Per;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.zip.CRC32;

/** The search is part of what a logged command does, so its results must never change. */
@Timeout(120)
class FormatOverlapTest {
    private static final List<String> PIECES =
            List.of(
                    "{series}",
                    "{YYYY}",
                    "{YY}",
                    "{CYYY}",
                    "{IYYY}",
                    "{IW}",
                    "{MM}",
                    "{DD}",
                    "{YYYY}{MM}{DD}",
                    "1",
                    "2",
                    "-",
                    "A",
                    "1".repeat(30));

    /**
     * The figures are those of release 0.3.0, whose search visited one pair of positions at a time.
     */
    @Test
    @Tag("thorough")
    void findsTheSameOverlapsAsTheRelease() {
        Random random = new Random(1);
        int pairs = 0;
        int overlaps = 0;
        CRC32 which = new CRC32();
        for (int i = 0; i < 10_000; i++) {
            List<String> pieces = new ArrayList<>();
            random.ints(random.nextInt(9), 0, PIECES.size())
                    .forEach(p -> pieces.add(PIECES.get(p)));
            pieces.add(random.nextInt(pieces.size() + 1), random.nextBoolean() ? "{N}" : "{N:3}");
            String one = String.join("", pieces) + (i % 5 == 0 ? "{RF}" : "");
            for (int changes = random.nextInt(3); changes > 0; changes--) {
                pieces.add(
                        random.nextInt(pieces.size() + 1),
                        PIECES.get(random.nextInt(PIECES.size())));
                Collections.swap(
                        pieces, random.nextInt(pieces.size()), random.nextInt(pieces.size()));
            }
            String other = String.join("", pieces) + (i % 5 == 0 ? "{RF}" : "");
            Numbering numbering =
                    new Numbering(
                            true,
                            List.of(Per.values()).get(1 + random.nextInt(4)),
                            1 + 3 * random.nextInt(2),
                            "",
                            one);
            if (Math.max(one.length(), other.length()) <= CodeFormat.BYTES_MAX) {
                boolean overlap =
                        FormatOverlap.exists(CodeFormat.of(one), CodeFormat.of(other), numbering);
                pairs++;
                overlaps += overlap ? 1 : 0;
                which.update(overlap ? 1 : 0);
            }
        }
        assertThat(pairs + " " + overlaps + " " + which.getValue())
                .isEqualTo("10000 6521 3901377830");
    }
}
