package io.nextval.server.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nextval.testkit.ClusterPool;
import io.nextval.testkit.NodeProcess;
import io.nextval.testkit.Sql;
import io.nextval.testkit.TestCluster;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Both followers of a group are paused briefly, and the leader's slow-call log names them. */
@Timeout(180)
@Tag("thorough")
class SlowCallFaultIT {
    private static final Duration PAUSE = ClusterPool.SLOW_CALL.multipliedBy(2);
    private static final Pattern LINE =
            Pattern.compile(
                    "slow call: NEXTVAL of 1 number of sequence \"\\w+\\.orders\", (\\d+) ms.*:"
                            + " queue (\\d+), log (\\d+), followers (\\d+), apply (\\d+), reply"
                            + " (\\d+); user \"anna\" from 127\\.0\\.0\\.1:\\d+");

    @RegisterExtension final ClusterPool pool = new ClusterPool();

    @Test
    void namesTheFollowersWhereTheCallWaitedForThem() throws Exception {
        TestCluster cluster = pool.lease();
        Sql.execute(cluster.url(), "CREATE SEQUENCE orders");
        cluster.awaitLeadersWhereTheyBelong();
        NodeProcess leader = cluster.leaderOf(cluster.groupOf("orders"));
        List<NodeProcess> followers =
                cluster.nodes().stream().filter(node -> !node.equals(leader)).toList();
        String url = cluster.url(List.of(leader)) + "?user=anna";
        Sql.execute(url, "SELECT nextval('orders')");

        followers.forEach(NodeProcess::pause);
        long begin = System.nanoTime();
        CompletableFuture<Long> call = new CompletableFuture<>();
        new Thread(() -> draw(url, call), "caller").start();
        await().until(() -> System.nanoTime() - begin >= PAUSE.toNanos());
        followers.forEach(NodeProcess::resume);
        assertThat(call.join()).isEqualTo(2);

        MatchResult line =
                await().atMost(Duration.ofSeconds(20))
                        .until(
                                () -> LINE.matcher(leader.log()).results().findFirst(),
                                Optional::isPresent)
                        .orElseThrow();
        long all = Long.parseLong(line.group(1));
        long waited = Long.parseLong(line.group(4));
        assertThat(waited).as(line.group()).isBetween(all * 3 / 4, all);
    }

    private static void draw(String url, CompletableFuture<Long> drawn) {
        try {
            drawn.complete(Sql.next(url, "orders"));
        } catch (SQLException e) {
            drawn.completeExceptionally(e);
        }
    }
}
