package io.nextval.server.cli.status;

import io.nextval.server.cli.status.ClusterStatus.Activity;
import io.nextval.server.cli.status.ClusterStatus.Ending;
import io.nextval.server.cli.status.ClusterStatus.Group;
import io.nextval.server.cli.status.ClusterStatus.Member;
import io.nextval.server.cli.status.ClusterStatus.Node;
import io.nextval.server.cli.status.ClusterStatus.Problem;
import io.nextval.server.cli.status.ClusterStatus.Rates;
import io.nextval.server.cluster.MoveProgress;
import io.nextval.server.status.FaultTolerance;
import io.nextval.server.status.PlannerStatus;
import io.nextval.server.status.Problem.Kind;
import io.nextval.server.text.TextTable;

import org.jspecify.annotations.Nullable;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Formats a cluster status as human-readable lines. */
public final class StatusText {
    /** A lag of fewer entries is not shown: it is normal while the log keeps growing. */
    private static final long BEHIND_MIN = 100;

    /** The first line if the cluster has no problem. */
    static final String HEALTHY = "healthy: no action is needed";

    /** Precedes the problems, unless they all end by themselves. */
    static final String ACTION_NEEDED = "action needed: ";

    private static final String WARNING = "healthy, with a warning: ";

    private static final String STARTING = "starting, check again shortly: ";

    /** Explains the terms in the table of groups. */
    static final List<String> GROUP_TERMS =
            List.of(
                    "The catalog is the group that stores the nodes, schemas and users.",
                    "Slots are a group's share of the sequence names, out of 4096.");

    private static final Pattern CONTROL = Pattern.compile("[\\p{Cc}\\p{Cf}\\p{Zl}\\p{Zp}]");

    /** The number of events shown without --watch. */
    private static final int EVENTS = 5;

    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("MMM d HH:mm:ss", Locale.ROOT);

    private final ClusterStatus status;
    private final int width;

    /**
     * @param width the maximum line width, where the content allows it
     */
    StatusText(ClusterStatus status, int width) {
        this.status = status;
        this.width = width;
    }

    /** All parts in order, for output without --watch. */
    public static List<String> of(ClusterStatus status) {
        StatusText text = new StatusText(status, Integer.MAX_VALUE);
        List<String> lines = new ArrayList<>(text.verdict());
        List<List<String>> parts =
                List.of(
                        text.head(),
                        text.nodes(),
                        text.groups(true),
                        text.actions(),
                        text.endings(),
                        text.events(EVENTS));
        for (List<String> part : parts) {
            if (!part.isEmpty()) {
                lines.add("");
                lines.addAll(part);
            }
        }
        return lines.stream().map(StatusText::plain).toList();
    }

    /**
     * Replaces control characters, which user-chosen names could otherwise send to the terminal.
     */
    static String plain(String line) {
        return CONTROL.matcher(line).replaceAll("?");
    }

    List<String> head() {
        List<String> lines = new ArrayList<>();
        if (!status.cluster().isEmpty() && !status.seenBy().isEmpty()) {
            lines.add("cluster " + status.cluster() + ", seen by node " + status.seenBy());
        }
        String now = now();
        if (!now.isEmpty()) {
            lines.add(now);
        }
        return lines;
    }

    /** Returns the total throughput of all nodes; empty if no node reports any. */
    private String now() {
        List<Rates> rates =
                status.nodes().stream()
                        .map(Node::activity)
                        .filter(Objects::nonNull)
                        .map(Activity::rates)
                        .filter(Objects::nonNull)
                        .toList();
        if (rates.isEmpty()) {
            return "";
        }
        BigDecimal numbers =
                rates.stream().map(Rates::numbers).reduce(BigDecimal.ZERO, BigDecimal::add);
        BigDecimal calls =
                rates.stream().map(Rates::calls).reduce(BigDecimal.ZERO, BigDecimal::add);
        return amount(numbers) + " numbers/s, " + amount(calls) + " calls/s";
    }

    List<String> nodes() {
        Columns table =
                new Columns()
                        .text("node")
                        .text("address")
                        .text("state")
                        .number("numbers/s", 0)
                        .number("p50 ms", 2)
                        .number("p99 ms", 1)
                        .number("clients", 3)
                        .number("rtt ms", 4);
        for (Node node : status.nodes()) {
            List<String> row = new ArrayList<>(List.of(node.id(), node.address(), state(node)));
            Activity activity = node.activity();
            Rates rates = activity == null || !node.up() ? null : activity.rates();
            if (activity != null && rates != null) {
                row.add(amount(rates.numbers()));
                row.add(millis(rates.median()));
                row.add(millis(rates.p99()));
                row.add(String.valueOf(activity.connections()));
                row.add(millis(activity.roundTrip()));
            }
            table.row(row);
        }
        List<String> lines = new ArrayList<>(table.lines(width));
        for (Node node : status.nodes()) {
            if (!node.unreachable().isEmpty()) {
                lines.add(
                        node.id()
                                + " is up, but not reachable from here at "
                                + node.address()
                                + ": "
                                + node.unreachable());
            }
        }
        return lines;
    }

    /** Describes a node: whether it is up, its version and zone, and any special role. */
    private String state(Node node) {
        Activity activity = node.activity();
        String version =
                activity == null || activity.version().isEmpty()
                        ? ""
                        : ", version " + activity.version();
        return (node.up() ? "up" + version : "no answer: " + node.silence())
                + (node.zone().isEmpty() ? "" : ", zone " + node.zone())
                + (node.leaving() ? ", leaving" : node.learner() ? ", " + learning(node) : "");
    }

    private String learning(Node node) {
        Long behind = node.behind();
        if (behind != null && behind >= BEHIND_MIN) {
            return String.format(Locale.ROOT, "learner, %,d entries behind", behind);
        }
        return status.nodes().size() == 2 ? "learner until a third node joins" : "learner";
    }

    /**
     * The groups, and below them how many more failures the weakest tolerates, the leader zone, the
     * spare groups and any slot moves.
     *
     * @param explained whether {@link #GROUP_TERMS} follow the table
     */
    List<String> groups(boolean explained) {
        Columns table =
                new Columns()
                        .text("group")
                        .text("slots")
                        .text("leader")
                        .text("members")
                        .number("numbers/s", 0)
                        .text("behind");
        for (Group group : status.groups()) {
            boolean catalog = group.id() == 0;
            BigDecimal numbers = group.numbers();
            table.row(
                    List.of(
                            catalog ? "catalog" : String.valueOf(group.id()),
                            catalog ? "-" : String.valueOf(group.slots()),
                            group.leader().isEmpty() ? "(none)" : group.leader(),
                            String.join(" ", group.voters()),
                            catalog || numbers == null ? "-" : amount(numbers),
                            behind(group)));
        }
        List<String> lines = new ArrayList<>(table.lines(width));
        if (explained && !status.groups().isEmpty()) {
            lines.add("");
            lines.addAll(GROUP_TERMS);
        }
        FaultTolerance tolerance = status.tolerance();
        if (tolerance != null) {
            lines.addAll(List.of("", tolerance.text()));
        }
        lines.addAll(status.planner().notes());
        String moves = MoveProgress.text(status.moves().slotsLeft(), status.moves().abortReason());
        if (!moves.isEmpty()) {
            lines.add(moves);
        }
        return lines;
    }

    /** One line for each action. The obstacle gets a line of its own if it does not fit. */
    List<String> actions() {
        List<String> lines = new ArrayList<>();
        for (PlannerStatus.Summary action : status.planner().summaries()) {
            String line = action.heading() + ": " + action.text();
            String whole = line + ", but " + action.obstacle();
            if (action.obstacle().isEmpty()) {
                lines.add(line);
            } else if (TextTable.width(whole) <= width) {
                lines.add(whole);
            } else {
                lines.addAll(List.of(line + ",", "  but " + action.obstacle()));
            }
        }
        return lines;
    }

    List<String> endings() {
        Columns table = new Columns().text("running out").number("used", 0).text("time left");
        for (Ending ending : status.endings()) {
            String endsIn = ending.endsIn();
            table.row(
                    List.of(
                            ExhaustionReport.name(ending)
                                    + (ending.hasCounters() ? " (one counter)" : ""),
                            ExhaustionReport.percent(ending),
                            endsIn == null ? "-" : endsIn));
        }
        return table.lines(width);
    }

    /** Lists the lagging replicas of a group, each with its lag in log entries. */
    private static String behind(Group group) {
        List<String> slow = new ArrayList<>();
        for (Member member : group.members()) {
            Long behind = member.behind();
            if (behind != null && behind >= BEHIND_MIN) {
                slow.add(String.format(Locale.ROOT, "%s %,d", member.node(), behind));
            }
        }
        return slow.isEmpty() ? "-" : String.join(", ", slow);
    }

    /** Returns the newest events, one per line. */
    List<String> events(int most) {
        return status.events().stream()
                .limit(most)
                .map(
                        event ->
                                TIME.format(event.happened().atZone(ZoneId.systemDefault()))
                                        + "  "
                                        + event.text()
                                        + (event.user().isEmpty() ? "" : " by " + event.user()))
                .toList();
    }

    /** The words in front of the problems, which say whether the user must do anything. */
    String problemPrefix() {
        if (status.healthy()) {
            return WARNING;
        }
        boolean starting =
                status.problems().stream()
                        .filter(problem -> !Warnings.includes(problem))
                        .allMatch(problem -> problem.kind().equals(Kind.NO_SLOTS.label()));
        return starting ? STARTING : ACTION_NEEDED;
    }

    /**
     * Says that the cluster is healthy, or gives all problems on one line and then their advice.
     */
    private List<String> verdict() {
        if (status.problems().isEmpty()) {
            return List.of(HEALTHY);
        }
        List<String> lines = new ArrayList<>();
        lines.add(
                status.problems().stream()
                        .map(Problem::text)
                        .collect(Collectors.joining("; ", problemPrefix(), "")));
        Map<String, Set<String>> subjects = new LinkedHashMap<>();
        for (Problem problem : status.problems()) {
            if (!problem.advice().isEmpty()) {
                subjects.computeIfAbsent(problem.advice(), advice -> new LinkedHashSet<>())
                        .add(problem.subject());
            }
        }
        subjects.forEach((advice, of) -> lines.add("  " + String.join(", ", of) + ": " + advice));
        return lines;
    }

    /** Formats a rate, with one decimal place if it is above 0 and below 10. */
    static String amount(BigDecimal value) {
        boolean few = value.signum() != 0 && value.compareTo(BigDecimal.TEN) < 0;
        return String.format(Locale.ROOT, few ? "%,.1f" : "%,.0f", value);
    }

    private static String millis(@Nullable BigDecimal value) {
        return value == null
                ? "-"
                : value.setScale(value.compareTo(BigDecimal.TEN) < 0 ? 2 : 0, RoundingMode.HALF_UP)
                        .toPlainString();
    }
}
