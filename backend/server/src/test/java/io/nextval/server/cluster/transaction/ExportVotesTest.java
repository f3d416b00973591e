package io.nextval.server.cluster.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;
import java.util.stream.Stream;

/** The coordinator's export has the digest "a". */
@Timeout(10)
final class ExportVotesTest {
    @ParameterizedTest
    @CsvSource({
        "1, a,           false, CONFIRMED",
        "1, b,           true,  OPEN",
        "3, a a,         false, CONFIRMED",
        "3, a b a,       false, CONFIRMED",
        "3, a none none, true,  OPEN",
        "3, a b none,    true,  OPEN",
        "3, a b c,       true,  OPEN",
        "3, a b b,       false, OUTVOTED",
        "5, a a,         true,  OPEN",
        "5, a b b,       true,  OPEN",
        "3, a old old,   false, CONFIRMED",
        "3, a old none,  false, CONFIRMED",
        "3, a old,       false, OPEN",
        "3, a old,       true,  CONFIRMED",
        "3, a old b,     true,  OPEN"
    })
    void onlyAMajorityOfTheVotersConfirmsOrOutvotesAnExport(
            int voters, String votes, boolean expired, ExportVotes.Verdict verdict) {
        List<String> cast =
                Stream.of(votes.split(" ", -1))
                        .map(vote -> vote.equals("old") ? ExportVotes.OLDER_RELEASE : vote)
                        .toList();

        assertThat(ExportVotes.of("a", voters, cast, expired)).isEqualTo(verdict);
    }
}
