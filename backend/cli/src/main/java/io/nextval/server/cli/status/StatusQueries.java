package io.nextval.server.cli.status;

import io.nextval.jdbc.queries.Jdbc;
import io.nextval.server.cli.status.ClusterStatus.Activity;
import io.nextval.server.cli.status.ClusterStatus.Event;
import io.nextval.server.cli.status.ClusterStatus.Group;
import io.nextval.server.cli.status.ClusterStatus.Member;
import io.nextval.server.cli.status.ClusterStatus.Moves;
import io.nextval.server.cli.status.ClusterStatus.Node;
import io.nextval.server.cli.status.ClusterStatus.Problem;
import io.nextval.server.cli.status.ClusterStatus.Rates;
import io.nextval.server.status.ActionStatus;
import io.nextval.server.status.PlannerStatus;

import org.jspecify.annotations.Nullable;

import java.math.BigDecimal;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Timestamp;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Reads the cluster status from one node's system views, which needs no quorum. */
public final class StatusQueries {
    /** A healthy node responds within a second, regardless of the other nodes. */
    private static final int TIMEOUT_SECONDS = 3;

    /** A node that has just started loads its query planner first, slowly on a busy machine. */
    private static final int FIRST_TIMEOUT_SECONDS = 15;

    /** The reason shown for a node that its peers cannot reach. A direct probe may replace it. */
    private static final String SILENT = "the other nodes cannot reach it";

    private final Connection connection;
    private final int timeoutSeconds;

    private StatusQueries(Connection connection, int timeoutSeconds) {
        this.connection = connection;
        this.timeoutSeconds = timeoutSeconds;
    }

    /**
     * Reads the status.
     *
     * @param cluster the cluster id, which these queries do not return
     * @param first whether the connection is new, so that its node has just answered a probe
     * @throws SQLException if a query fails or times out
     */
    public static ClusterStatus read(Connection connection, String cluster, boolean first)
            throws SQLException {
        int timeoutSeconds = first ? FIRST_TIMEOUT_SECONDS : TIMEOUT_SECONDS;
        return new StatusQueries(connection, timeoutSeconds).read(cluster);
    }

    private ClusterStatus read(String cluster) throws SQLException {
        List<Problem> problems = new ArrayList<>();
        each(
                "SELECT * FROM nextval.problems",
                r ->
                        problems.add(
                                new Problem(
                                        r.getString("kind"),
                                        r.getString("subject"),
                                        r.getString("problem"),
                                        text(r, "advice"))));
        List<Long> history = new ArrayList<>();
        each(
                "SELECT * FROM nextval.activity_history ORDER BY seconds_ago",
                r -> history.add(r.getLong("numbers")));
        List<Event> events = new ArrayList<>();
        each(
                "SELECT * FROM nextval.events ORDER BY happened DESC",
                r ->
                        events.add(
                                new Event(
                                        r.getTimestamp("happened").toInstant(),
                                        r.getString("event"),
                                        text(r, "user_name"))));
        List<String> by = new ArrayList<>();
        each(
                "SELECT value FROM nextval.settings WHERE name = 'id'",
                r -> by.add(r.getString("value")));
        return new ClusterStatus(
                cluster,
                String.join("", by),
                nodes(),
                groups(),
                history,
                List.of(),
                events,
                problems,
                moves(),
                planner());
    }

    private PlannerStatus planner() throws SQLException {
        String[] zone = {""};
        List<Integer> spare = new ArrayList<>();
        Map<Integer, String> splits = new HashMap<>();
        each(
                "SELECT * FROM nextval.groups ORDER BY group_id",
                r -> {
                    zone[0] = text(r, "leader_zone");
                    splits.put(r.getInt("group_id"), text(r, "added_because"));
                    if (text(r, "state").equals("spare")) {
                        spare.add(r.getInt("group_id"));
                    }
                });
        List<ActionStatus> actions = new ArrayList<>();
        each(
                "SELECT * FROM nextval.actions",
                r ->
                        actions.add(
                                new ActionStatus(
                                        r.getInt("group_id"),
                                        r.getString("node"),
                                        r.getString("kind"),
                                        r.getString("action"),
                                        r.getString("reason"),
                                        text(r, "obstacle"))));
        splits.values().removeIf(String::isEmpty);
        return new PlannerStatus(zone[0], spare, splits, actions);
    }

    private Moves moves() throws SQLException {
        int[] left = {0};
        each(
                "SELECT * FROM nextval.groups",
                r -> left[0] += Math.max(0, r.getInt("slots") - r.getInt("planned_slots")));
        return left[0] == 0 ? Moves.NONE : new Moves(left[0], abortReason());
    }

    private String abortReason() {
        List<String> reason = new ArrayList<>();
        try {
            each(
                    "SELECT reason FROM nextval.moves WHERE sequences IS NOT NULL ORDER BY move DESC LIMIT 1",
                    r -> reason.add(text(r, "reason")));
        } catch (SQLException e) {
            return ""; // this node lags behind the catalog; the rest of the status is still useful
        }
        return String.join("", reason);
    }

    private List<Node> nodes() throws SQLException {
        Map<String, Activity> activities = new HashMap<>();
        List<String> silent = new ArrayList<>();
        each(
                "SELECT * FROM nextval.activity",
                r -> {
                    if (r.getBoolean("up")) {
                        activities.put(r.getString("node"), activity(r));
                    } else {
                        silent.add(r.getString("node"));
                    }
                });
        List<Node> nodes = new ArrayList<>();
        each(
                "SELECT * FROM nextval.nodes ORDER BY id",
                r -> {
                    String id = r.getString("id");
                    nodes.add(
                            new Node(
                                    id,
                                    r.getString("client_address"),
                                    silent.contains(id) ? SILENT : "",
                                    text(r, "zone"),
                                    "learner".equals(r.getString("role")),
                                    r.getBoolean("leaving"),
                                    number(r, "behind"),
                                    activities.get(id),
                                    ""));
                });
        return nodes;
    }

    private static Activity activity(ResultSet r) throws SQLException {
        BigDecimal numbers = r.getBigDecimal("numbers_per_second");
        BigDecimal calls = r.getBigDecimal("calls_per_second");
        Timestamp ends = r.getTimestamp("certificate_ends");
        return new Activity(
                text(r, "version"),
                numbers == null || calls == null
                        ? null
                        : new Rates(
                                numbers,
                                calls,
                                r.getBigDecimal("median_ms"),
                                r.getBigDecimal("p99_ms")),
                number(r, "connections"),
                number(r, "disk_free"),
                number(r, "disk_size"),
                ends == null ? null : ends.toInstant(),
                has(r, "round_trip_ms") ? r.getBigDecimal("round_trip_ms") : null); // since 0.8.0
    }

    private List<Group> groups() throws SQLException {
        Map<Integer, List<Member>> members = new TreeMap<>();
        Map<Integer, String> leaders = new HashMap<>();
        Map<Integer, BigDecimal> numbers = new HashMap<>();
        each(
                "SELECT * FROM nextval.members ORDER BY group_id, node",
                r -> {
                    int group = r.getInt("group_id");
                    Member member =
                            new Member(
                                    r.getString("node"),
                                    r.getString("role"),
                                    number(r, "behind"),
                                    number(r, "behind_seconds"));
                    members.computeIfAbsent(group, g -> new ArrayList<>()).add(member);
                    if (member.role().equals("leader")) {
                        leaders.put(group, member.node());
                        numbers.put(group, r.getBigDecimal("numbers_per_second"));
                    }
                });
        List<Group> groups = new ArrayList<>();
        each(
                "SELECT * FROM nextval.groups ORDER BY group_id",
                r -> {
                    int group = r.getInt("group_id");
                    String leader = leaders.get(group);
                    groups.add(
                            new Group(
                                    group,
                                    r.getInt("slots"),
                                    leader == null ? "" : leader,
                                    numbers.get(group),
                                    members.getOrDefault(
                                            group, believed(text(r, "members"), leader))));
                });
        return groups;
    }

    private static List<Member> believed(String members, @Nullable String leader) {
        List<Member> believed = new ArrayList<>();
        for (String node : members.split(", ", -1)) {
            if (!node.isEmpty()) {
                String role = node.equals(leader) ? "leader" : "member";
                believed.add(new Member(node, role, null, null));
            }
        }
        return believed;
    }

    private void each(String sql, Jdbc.Visitor visitor) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.setQueryTimeout(timeoutSeconds);
            try (ResultSet found = statement.executeQuery(sql)) {
                while (found.next()) {
                    visitor.visit(found);
                }
            }
        }
    }

    private static boolean has(ResultSet row, String column) throws SQLException {
        for (int i = 1; i <= row.getMetaData().getColumnCount(); i++) {
            if (row.getMetaData().getColumnLabel(i).equals(column)) {
                return true;
            }
        }
        return false;
    }

    private static String text(ResultSet row, String column) throws SQLException {
        String text = row.getString(column);
        return text == null ? "" : text;
    }

    private static @Nullable Long number(ResultSet row, String column) throws SQLException {
        long number = row.getLong(column);
        return row.wasNull() ? null : (Long) number;
    }
}
