package io.nextval.server.catalog.view;

import io.nextval.server.catalog.run.Actor;
import io.nextval.server.figures.ClusterReport;
import io.nextval.server.figures.ClusterReport.GroupReport;
import io.nextval.server.figures.ClusterReport.NodeReport;
import io.nextval.server.figures.NodeFigures;
import io.nextval.server.figures.NodeFigures.Follower;
import io.nextval.server.figures.Problem;
import io.nextval.server.figures.Rates;
import io.nextval.server.figures.Second;
import io.nextval.server.observe.Events.Event;

import org.jspecify.annotations.Nullable;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The rows of the views that tell how the nodes are. What is not known is NULL. */
final class FigureRows {
    private static final long NANOS_PER_MICRO = 1_000;

    private FigureRows() {}

    static Stream<@Nullable Object[]> of(CatalogView view, ClusterReport report, Actor actor) {
        return switch (view) {
            case ACTIVITY -> report.nodes().stream().map(FigureRows::node);
            case ACTIVITY_HISTORY ->
                    IntStream.range(0, report.seconds().size())
                            .mapToObj(i -> second(i + 1L, report.seconds().get(i)));
            case MEMBERS -> report.groups().stream().flatMap(FigureRows::members);
            case PROBLEMS -> report.problems().stream().map(p -> problem(p, actor));
            default -> throw new IllegalArgumentException(view.viewName());
        };
    }

    private static @Nullable Object[] problem(Problem problem, Actor actor) {
        String text = problem.textFor(actor::mayMonitor);
        return row(problem.kind().label(), problem.subject(), text, problem.advice());
    }

    static @Nullable Object[] event(Event event) {
        return row(
                Instant.ofEpochMilli(event.millis()),
                event.text() + (event.more() == 0 ? "" : ", and " + event.more() + " like it"),
                event.user().isEmpty() ? null : event.user());
    }

    private static @Nullable Object[] node(NodeReport node) {
        NodeFigures figures = node.figures();
        if (figures == null) {
            return row(node.id(), node.up(), null, null, null, null, null, null, null, null, null);
        }
        Rates now = figures.now();
        return row(
                node.id(),
                node.up(),
                figures.version(),
                perSecond(now.numbers()),
                perSecond(now.calls()),
                millis(now.medianNanos()),
                millis(now.p99Nanos()),
                figures.connections(),
                known(figures.diskFree()),
                known(figures.diskSize()),
                figures.certificateEnds() == 0
                        ? null
                        : Instant.ofEpochSecond(figures.certificateEnds()));
    }

    private static @Nullable Object[] second(long ago, Second second) {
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

    private static @Nullable Object[] row(@Nullable Object... values) {
        return values;
    }
}
