package io.nextval.server.status;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.Arrays;
import java.util.List;

@Timeout(30)
class FaultToleranceTest {

    /** A letter is a node, a word the voters of a group. */
    @ParameterizedTest
    @CsvSource({
        "a,             a,     0,  the cluster cannot tolerate a node failure",
        "ab,            ab,    0,  the cluster cannot tolerate a node failure",
        "abcd,          abcd,  1,  the cluster tolerates 1 more node failure",
        "abcde abcde,   abcde, 2,  the cluster tolerates 2 more node failures",
        "abcde abcde,   abcd,  1,  the cluster tolerates 1 more node failure",
        "abcde abc,     abcde, 1,  the cluster tolerates 1 more node failure",
        "abc abc,       abc,   1,  the cluster tolerates 1 more node failure",
        "abcde abc cde, abc,   -1, 'too few voters answer for a quorum; the others are down, or cut off from here'"
    })
    void followsTheWeakestGroup(String groups, String live, int failures, String text) {
        List<List<String>> voters =
                Arrays.stream(groups.split(" ")).map(group -> List.of(group.split(""))).toList();

        FaultTolerance tolerance = FaultTolerance.of(voters, live::contains);

        assertThat(tolerance.failures()).isEqualTo(failures);
        assertThat(tolerance.text()).isEqualTo(text);
    }
}
