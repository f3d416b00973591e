package io.nextval.server.query.view;

import static io.nextval.server.query.view.CatalogRows.row;

import io.nextval.server.instruments.ClientActivity;
import io.nextval.server.instruments.Events.Event;
import io.nextval.server.query.run.Actor;
import io.nextval.server.status.ActionStatus;
import io.nextval.server.status.ActivitySecond;
import io.nextval.server.status.ClusterReport;
import io.nextval.server.status.ClusterReport.GroupReport;
import io.nextval.server.status.ClusterReport.NodeReport;
import io.nextval.server.status.NodeStatus;
import io.nextval.server.status.NodeStatus.Follower;
import io.nextval.server.status.Problem;
import io.nextval.server.status.Rates;

import org.jspecify.annotations.Nullable;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The rows of the node status views. Unknown values are NULL. */
final class StatusRows {
    private static final long NANOS_PER_MICRO = 1_000;

    private StatusRows() {}

    static Stream<@Nullable Object[]> of(CatalogView view, ClusterReport report, Actor actor) {
        return switch (view) {
            case ACTIONS -> report.actions().stream().map(StatusRows::action);
            case ACTIVITY -> report.nodes().stream().map(StatusRows::node);
            case ACTIVITY_HISTORY ->
                    IntStream.range(0, report.seconds().size())
                            .mapToObj(i -> second(i + 1L, report.seconds().get(i)));
            case MEMBERS -> report.groups().stream().flatMap(StatusRows::members);
            case PROBLEMS -> report.problems().stream().map(p -> problem(p, actor));
            default -> throw new IllegalArgumentException(view.viewName());
        };
    }

    private static @Nullable Object[] action(ActionStatus action) {
        return row(
                (long) action.group(),
                action.node(),
                action.kind(),
                action.state(),
                action.text(),
                action.reason(),
                CatalogRows.known(action.obstacle()));
    }

    private static @Nullable Object[] problem(Problem problem, Actor actor) {
        String text = problem.textFor(actor::mayMonitor);
        return row(
                problem.kind().label(),
                problem.subject(),
                text,
                problem.adviceFor(actor::mayMonitor));
    }

    static @Nullable Object[] client(ClusterReport.NodeClient of) {
        ClientActivity.Client client = of.rate().client();
        return row(
                of.node(),
                client.protocol(),
                CatalogRows.known(client.user()),
                CatalogRows.known(client.application()),
                client.host(),
                of.rate().connections(),
                perSecond(of.rate().callsPerSecond()));
    }

    static @Nullable Object[] event(Event event) {
        return row(
                Instant.ofEpochMilli(event.millis()),
                event.text() + (event.more() == 0 ? "" : ", and " + event.more() + " similar"),
                event.user().isEmpty() ? null : event.user());
    }

    private static @Nullable Object[] node(NodeReport node) {
        NodeStatus nodeStatus = node.nodeStatus();
        if (nodeStatus == null) {
            return row(
                    node.id(),
                    node.up(),
                    null,
                    null,
                    null,
                    null,
                    null,
                    null,
                    null,
                    null,
                    null,
                    millis(node.roundTripNanos()));
        }
        Rates now = nodeStatus.now();
        return row(
                node.id(),
                node.up(),
                nodeStatus.version(),
                perSecond(now.numbers()),
                perSecond(now.calls()),
                millis(now.medianNanos()),
                millis(now.p99Nanos()),
                nodeStatus.connections(),
                known(nodeStatus.diskFree()),
                known(nodeStatus.diskSize()),
                nodeStatus.certificate().ends() == 0
                        ? null
                        : Instant.ofEpochSecond(nodeStatus.certificate().ends()),
                millis(node.roundTripNanos()));
    }

    private static @Nullable Object[] second(long ago, ActivitySecond second) {
        return row(
                ago,
                second.numbers(),
                second.calls(),
                millis(second.medianNanos()),
                millis(second.p99Nanos()));
    }

    private static Stream<@Nullable Object[]> members(GroupReport group) {
        return Stream.concat(group.members().stream(), group.learners().stream())
                .sorted()
                .map(node -> member(node, group));
    }

    private static @Nullable Object[] member(String node, GroupReport group) {
        long number = group.group();
        if (node.equals(group.leader())) {
            return row(number, node, "leader", 0L, 0L, perSecond(group.numbersPerSecond()));
        }
        Follower follower = follower(node, group.followers());
        return row(
                number,
                node,
                group.members().contains(node) ? "member" : "learner",
                follower == null ? null : known(follower.behind()),
                follower == null ? null : known(follower.behindSeconds()),
                null);
    }

    private static @Nullable Follower follower(String node, List<Follower> followers) {
        for (Follower follower : followers) {
            if (follower.node().equals(node)) {
                return follower;
            }
        }
        return null;
    }

    private static BigDecimal perSecond(double count) {
        return BigDecimal.valueOf(count).setScale(1, RoundingMode.HALF_UP);
    }

    private static @Nullable BigDecimal millis(long nanos) {
        return nanos < 0 ? null : BigDecimal.valueOf(nanos / NANOS_PER_MICRO, 3);
    }

    private static @Nullable Long known(long value) {
        return value < 0 ? null : (Long) value;
    }
}
