package io.nextval.server.cli.status;

import io.nextval.server.cli.console.result.JsonText;
import io.nextval.server.cli.status.ClusterStatus.Activity;
import io.nextval.server.cli.status.ClusterStatus.Ending;
import io.nextval.server.cli.status.ClusterStatus.Event;
import io.nextval.server.cli.status.ClusterStatus.Group;
import io.nextval.server.cli.status.ClusterStatus.Member;
import io.nextval.server.cli.status.ClusterStatus.Node;
import io.nextval.server.cli.status.ClusterStatus.Problem;
import io.nextval.server.cli.status.ClusterStatus.Rates;
import io.nextval.server.status.ActionStatus;
import io.nextval.server.status.FaultTolerance;

import org.jspecify.annotations.Nullable;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Formats a cluster status as one JSON object on one line. Field names are stable; later versions
 * may add fields.
 */
public final class StatusJson {
    private StatusJson() {}

    public static String of(ClusterStatus status, Instant now) {
        Map<String, @Nullable Object> fields = new LinkedHashMap<>();
        fields.put("time", now.truncatedTo(ChronoUnit.SECONDS));
        fields.put("cluster", nullIfEmpty(status.cluster()));
        fields.put("seen_by", nullIfEmpty(status.seenBy()));
        fields.put("well", status.healthy());
        fields.put("problems", status.problems().stream().map(StatusJson::problem).toList());
        fields.put("nodes", status.nodes().stream().map(StatusJson::node).toList());
        fields.put("groups", status.groups().stream().map(StatusJson::group).toList());
        fields.put("ending_sequences", status.endings().stream().map(StatusJson::ending).toList());
        fields.put("events", status.events().stream().map(StatusJson::event).toList());
        fields.put("slots_to_move", status.moves().slotsLeft());
        fields.put("move_abort_reason", nullIfEmpty(status.moves().abortReason()));
        fields.put("leader_zone", nullIfEmpty(status.planner().leaderZone()));
        fields.put("spare_groups", status.planner().spareGroups());
        fields.put("actions", status.planner().actions().stream().map(StatusJson::action).toList());
        FaultTolerance tolerance = status.tolerance();
        fields.put("tolerated_failures", tolerance == null ? null : tolerance.failures());
        return JsonText.of(fields);
    }

    private static Map<String, @Nullable Object> problem(Problem problem) {
        Map<String, @Nullable Object> fields = new LinkedHashMap<>();
        fields.put("kind", problem.kind());
        fields.put("subject", problem.subject());
        fields.put("problem", problem.text());
        fields.put("advice", nullIfEmpty(problem.advice()));
        fields.put("warning", Warnings.includes(problem));
        return fields;
    }

    private static Map<String, @Nullable Object> action(ActionStatus action) {
        Map<String, @Nullable Object> fields = new LinkedHashMap<>();
        fields.put("group_id", action.group());
        fields.put("node", action.node());
        fields.put("kind", action.kind());
        fields.put("state", action.state());
        fields.put("action", action.text());
        fields.put("reason", action.reason());
        fields.put("obstacle", nullIfEmpty(action.obstacle()));
        return fields;
    }

    private static Map<String, @Nullable Object> node(Node node) {
        Map<String, @Nullable Object> fields = new LinkedHashMap<>();
        fields.put("node", node.id());
        fields.put("address", node.address());
        fields.put("up", node.up());
        fields.put("silence", nullIfEmpty(node.silence()));
        fields.put("zone", nullIfEmpty(node.zone()));
        fields.put("role", node.learner() ? "learner" : "member");
        fields.put("leaving", node.leaving());
        fields.put("behind", node.behind());
        Activity activity = node.activity();
        Rates rates = activity == null ? null : activity.rates();
        fields.put("version", activity == null ? null : nullIfEmpty(activity.version()));
        fields.put("numbers_per_second", rates == null ? null : rates.numbers());
        fields.put("calls_per_second", rates == null ? null : rates.calls());
        fields.put("median_ms", rates == null ? null : rates.median());
        fields.put("p99_ms", rates == null ? null : rates.p99());
        fields.put("connections", activity == null ? null : activity.connections());
        fields.put("disk_free", activity == null ? null : activity.diskFree());
        fields.put("disk_size", activity == null ? null : activity.diskSize());
        fields.put("certificate_ends", activity == null ? null : activity.certificateEnds());
        fields.put("round_trip_ms", activity == null ? null : activity.roundTrip());
        fields.put("unreachable_from_here", nullIfEmpty(node.unreachable()));
        return fields;
    }

    private static Map<String, @Nullable Object> group(Group group) {
        Map<String, @Nullable Object> fields = new LinkedHashMap<>();
        fields.put("group_id", group.id());
        fields.put("slots", group.slots());
        fields.put("leader", nullIfEmpty(group.leader()));
        fields.put("numbers_per_second", group.numbers());
        fields.put("members", group.members().stream().map(StatusJson::member).toList());
        return fields;
    }

    private static Map<String, @Nullable Object> member(Member member) {
        Map<String, @Nullable Object> fields = new LinkedHashMap<>();
        fields.put("node", member.node());
        fields.put("role", member.role());
        fields.put("behind", member.behind());
        fields.put("behind_seconds", member.behindSeconds());
        return fields;
    }

    private static Map<String, @Nullable Object> ending(Ending ending) {
        Map<String, @Nullable Object> fields = new LinkedHashMap<>();
        fields.put("schema", ending.schema());
        fields.put("name", ending.name());
        fields.put("percent_used", ending.percentUsed());
        fields.put("seconds_left_by_day_rate", ending.seconds());
        return fields;
    }

    private static Map<String, @Nullable Object> event(Event event) {
        Map<String, @Nullable Object> fields = new LinkedHashMap<>();
        fields.put("happened", event.happened());
        fields.put("event", event.text());
        fields.put("user_name", nullIfEmpty(event.user()));
        return fields;
    }

    private static @Nullable String nullIfEmpty(String text) {
        return text.isEmpty() ? null : text;
    }
}
