package io.nextval.server.fault;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.testkit.Alone;
import io.nextval.testkit.Clusters;
import io.nextval.testkit.NodeProcess;
import io.nextval.testkit.Size;
import io.nextval.testkit.Sql;
import io.nextval.testkit.SteadyCaller;
import io.nextval.testkit.TestCluster;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** How long a caller waits when its leader is killed. */
@Timeout(300)
@Tag("thorough")
class KilledLeaderFaultIT {
    private static final int KILLS = 6;

    /** A leader delays one follower. This delay is so long that the follower always lags. */
    private static final String SPARE = "-Dnextval.raft.spareMicros=200000";

    /**
     * A tenth of a second on an idle machine; two to three seconds if no follower campaigns at
     * once.
     */
    private static final Duration MEDIAN_MAX = Duration.ofMillis(1_500);

    @RegisterExtension final Clusters clusters = new Clusters();

    /**
     * The first candidate must win, because a failed election delays the next by seconds. The test
     * checks which node leads next, which does not depend on the machine's load.
     */
    @Test
    @Alone
    void theFirstCandidateWinsAlthoughOneFollowerLacksEntries() throws SQLException {
        TestCluster cluster = clusters.start(3, SPARE);
        Sql.execute(cluster.url(), "CREATE SEQUENCE orders");
        int group = cluster.groupOf("orders");
        List<Duration> waits = new ArrayList<>();
        List<String> lost = new ArrayList<>();
        try (SteadyCaller caller = new SteadyCaller(cluster.url(), "orders")) {
            for (int i = 0; i < KILLS; i++) {
                caller.awaitAnswers(Size.of(40, 100));
                NodeProcess leader = cluster.leaderOf(group);
                List<NodeProcess> others = new ArrayList<>(cluster.nodes());
                others.remove(leader);
                List<Integer> before = others.stream().map(n -> n.errors().length()).toList();
                caller.forgetWaits();

                leader.kill();
                caller.awaitAnswers(Size.of(40, 100));

                waits.add(caller.longestWait());
                List<String> logs =
                        others.stream()
                                .map(n -> n.errors().substring(before.get(others.indexOf(n))))
                                .toList();
                String log = ofFirstLeader(logs, group);
                if (!log.contains(leader.id() + " has exited; starting an election")) {
                    lost.add(log);
                }
                cluster.restart(leader);
            }
        }
        assertThat(lost).as("leads that passed by another election than the first").isEmpty();
        waits.sort(null);
        assertThat(waits.get(KILLS / 2)).as("median of %s", waits).isLessThan(MEDIAN_MAX);
    }

    /**
     * The log of the first node to become leader, since leadership may have moved since. Log lines
     * sort by their timestamps.
     */
    private static String ofFirstLeader(List<String> logs, int group) {
        String first =
                logs.stream()
                        .flatMap(String::lines)
                        .filter(line -> line.endsWith("group " + group + ": leading"))
                        .min(Comparator.naturalOrder())
                        .orElseThrow();
        return logs.stream().filter(log -> log.contains(first)).findFirst().orElseThrow();
    }
}
