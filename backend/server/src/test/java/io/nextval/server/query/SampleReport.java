package io.nextval.server.query;

import io.nextval.server.cluster.MoveProgress;
import io.nextval.server.command.value.NodeRecord;
import io.nextval.server.instruments.ClientActivity;
import io.nextval.server.instruments.DurationHistogram;
import io.nextval.server.security.tls.CertificateStatus;
import io.nextval.server.state.view.KnownNode;
import io.nextval.server.status.ActionStatus;
import io.nextval.server.status.ActivitySecond;
import io.nextval.server.status.ClusterReport;
import io.nextval.server.status.ClusterReport.GroupReport;
import io.nextval.server.status.ClusterReport.NodeReport;
import io.nextval.server.status.NodeStatus;
import io.nextval.server.status.NodeStatus.Follower;
import io.nextval.server.status.Problem;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.UUID;

/** The status of three nodes, of which one is down and one runs an older version. */
final class SampleReport {
    private static final List<String> MEMBERS = List.of("n1", "n2", "n3");

    private static final NodeStatus FIRST =
            new NodeStatus(
                    "0.1.0",
                    12,
                    5_000_000_000L,
                    80_000_000_000L,
                    false,
                    new CertificateStatus(1_800_000_000, 1_700_000_000, "", ""),
                    List.of(),
                    List.of(second(1_200, 100), second(1_000, 50)),
                    List.of(),
                    List.of(
                            new ActionStatus(
                                    1,
                                    "n1",
                                    "leadership",
                                    "transfer leadership to n3",
                                    "node n3 is the preferred leader",
                                    "node n3 does not answer"),
                            new ActionStatus(
                                    0, "n1", "groups", "add group 3", "3 groups are wanted", "")),
                    List.of(
                            new ClientActivity.Rate(
                                    new ClientActivity.Client(
                                            "jdbc", "billing", "a b\n%", "10.0.0.7"),
                                    2,
                                    1.5)));

    static final ClusterReport REPORT =
            new ClusterReport(
                    "n1",
                    List.of(
                            node("n1", true, FIRST),
                            node("n2", true, null),
                            node("n3", false, null)),
                    List.of(
                            new GroupReport(
                                    1,
                                    "n1",
                                    7,
                                    MEMBERS,
                                    List.of("n4"),
                                    4096,
                                    1_100,
                                    List.of(
                                            new Follower("n2", true, 3, 0),
                                            new Follower("n4", true, 48_211, 90))),
                            new GroupReport(2, "", 7, MEMBERS, List.of(), 0, 0, List.of())),
                    FIRST.seconds(),
                    List.of(
                            new Problem(
                                    Problem.Kind.NODE_DOWN,
                                    "node n3",
                                    "node n3 does not answer",
                                    "start it")),
                    MoveProgress.NONE);

    private SampleReport() {}

    private static NodeReport node(String id, boolean up, @Nullable NodeStatus nodeStatus) {
        NodeRecord record = new NodeRecord(id, new UUID(0, 1), "h:7651", "h", 7650, "");
        return new NodeReport(
                new KnownNode(record, false, "", false, 1),
                up,
                up && nodeStatus == null ? 80_250_000 : -1,
                nodeStatus);
    }

    /** All calls took between 800 microseconds and a millisecond. */
    private static ActivitySecond second(long numbers, long calls) {
        long[] bounds = DurationHistogram.boundsNanos();
        long[] durations = new long[bounds.length + 1];
        int bucket = 0;
        while (bounds[bucket] < 1_000_000) {
            bucket++;
        }
        durations[bucket] = calls;
        return new ActivitySecond(numbers, durations);
    }
}
