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
import io.nextval.server.monitoring.clusterstatus.FaultTolerance;

import org.jspecify.annotations.Nullable;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.Map;

/** A status as one JSON object in one line. Its names stay; later versions may add some. */
public final class StatusJson {
    private StatusJson() {}

    public static String of(ClusterStatus status, Instant now) {
        Map<String, @Nullable Object> all = new LinkedHashMap<>();
        all.put("time", now.truncatedTo(ChronoUnit.SECONDS));
        all.put("cluster", known(status.cluster()));
        all.put("seen_by", known(status.seenBy()));
        all.put("well", status.well());
        all.put("problems", status.problems().stream().map(StatusJson::problem).toList());
        all.put("nodes", status.nodes().stream().map(StatusJson::node).toList());
        all.put("groups", status.groups().stream().map(StatusJson::group).toList());
        all.put("ending_sequences", status.endings().stream().map(StatusJson::ending).toList());
        all.put("events", status.events().stream().map(StatusJson::event).toList());
        FaultTolerance tolerance = status.tolerance();
        all.put("tolerated_failures", tolerance == null ? null : tolerance.failures());
        return JsonText.of(all);
    }

    private static Map<String, @Nullable Object> problem(Problem problem) {
        Map<String, @Nullable Object> all = new LinkedHashMap<>();
        all.put("kind", problem.kind());
        all.put("subject", problem.subject());
        all.put("problem", problem.text());
        all.put("advice", known(problem.advice()));
        return all;
    }

    private static Map<String, @Nullable Object> node(Node node) {
        Map<String, @Nullable Object> all = new LinkedHashMap<>();
        all.put("node", node.id());
        all.put("address", node.address());
        all.put("up", node.up());
        all.put("silence", known(node.silence()));
        all.put("zone", known(node.zone()));
        all.put("role", node.learner() ? "learner" : "member");
        all.put("leaving", node.leaving());
        all.put("behind", node.behind());
        Activity activity = node.activity();
        Rates rates = activity == null ? null : activity.rates();
        all.put("version", activity == null ? null : known(activity.version()));
        all.put("numbers_per_second", rates == null ? null : rates.numbers());
        all.put("calls_per_second", rates == null ? null : rates.calls());
        all.put("median_ms", rates == null ? null : rates.median());
        all.put("p99_ms", rates == null ? null : rates.p99());
        all.put("connections", activity == null ? null : activity.connections());
        all.put("disk_free", activity == null ? null : activity.diskFree());
        all.put("disk_size", activity == null ? null : activity.diskSize());
        all.put("certificate_ends", activity == null ? null : activity.certificateEnds());
        return all;
    }

    private static Map<String, @Nullable Object> group(Group group) {
        Map<String, @Nullable Object> all = new LinkedHashMap<>();
        all.put("group_id", group.id());
        all.put("slots", group.slots());
        all.put("leader", known(group.leader()));
        all.put("numbers_per_second", group.numbers());
        all.put("members", group.members().stream().map(StatusJson::member).toList());
        return all;
    }

    private static Map<String, @Nullable Object> member(Member member) {
        Map<String, @Nullable Object> all = new LinkedHashMap<>();
        all.put("node", member.node());
        all.put("role", member.role());
        all.put("behind", member.behind());
        all.put("behind_seconds", member.behindSeconds());
        return all;
    }

    private static Map<String, @Nullable Object> ending(Ending ending) {
        Map<String, @Nullable Object> all = new LinkedHashMap<>();
        all.put("schema", ending.schema());
        all.put("name", ending.name());
        all.put("percent_used", ending.percentUsed());
        all.put("seconds_left_by_day_rate", ending.seconds());
        return all;
    }

    private static Map<String, @Nullable Object> event(Event event) {
        Map<String, @Nullable Object> all = new LinkedHashMap<>();
        all.put("happened", event.happened());
        all.put("event", event.text());
        all.put("user_name", known(event.user()));
        return all;
    }

    private static @Nullable String known(String text) {
        return text.isEmpty() ? null : text;
    }
}
