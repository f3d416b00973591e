package io.nextval.server.cluster.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;

/** The coordinator's export has the digest "a". */
@Timeout(10)
final class ExportVotesTest {
    @ParameterizedTest
    @CsvSource({
        "1, a,           CONFIRMED",
        "1, b,           OPEN",
        "3, a a,         CONFIRMED",
        "3, a b a,       CONFIRMED",
        "3, a none none, OPEN",
        "3, a b none,    OPEN",
        "3, a b c,       OPEN",
        "3, a b b,       OUTVOTED",
        "5, a a,         OPEN",
        "5, a b b,       OPEN"
    })
    void onlyAMajorityOfTheVotersConfirmsOrOutvotesAnExport(
            int voters, String votes, ExportVotes.Verdict verdict) {
        List<String> cast = List.of(votes.split(" ", -1));

        assertThat(ExportVotes.of("a", voters, cast)).isEqualTo(verdict);
    }
}
