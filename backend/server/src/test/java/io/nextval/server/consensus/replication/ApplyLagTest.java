package io.nextval.server.consensus.replication;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ApplyLagTest {
    @ParameterizedTest(name = "{4}")
    @CsvSource({
        "400,     3,     1,     true,  a replay of seconds beside a current voter",
        "400,     0,     200,   true,  a voter that is half-way through",
        "400,     0,     201,   false, all voters replay at about the same pace",
        "400,     0,     9000,  false, the voter is further behind",
        "50000,   30000, 1,     false, many short entries that are applied in a moment",
        "15,      0,     1,     false, the entries that were in flight at a failover",
        "3,       0,     0,     false, a slow disk that still stores the last configurations"
    })
    void decidesWhetherALeaderHandsOver(
            long entries, long perTick, long voterEntries, boolean yields, String situation) {
        assertThat(new ApplyLag(entries, perTick).yieldsTo(voterEntries))
                .as(situation)
                .isEqualTo(yields);
    }
}
