package io.nextval.server.monitoring.page;

import io.nextval.server.config.ServerVersion;
import io.nextval.server.endpoint.http.HttpReply;
import io.nextval.server.endpoint.http.Json;
import io.nextval.server.monitoring.clusterstatus.ActivitySecond;
import io.nextval.server.monitoring.clusterstatus.ClusterReport;
import io.nextval.server.monitoring.clusterstatus.ClusterReport.GroupReport;
import io.nextval.server.monitoring.clusterstatus.ClusterReport.NodeReport;
import io.nextval.server.monitoring.clusterstatus.NodeStatus;
import io.nextval.server.monitoring.clusterstatus.Problem;
import io.nextval.server.monitoring.clusterstatus.Rates;
import io.nextval.server.monitoring.instruments.Events.Event;
import io.nextval.server.query.run.Actor;
import io.nextval.server.state.view.SequenceInfo;

import java.util.List;

/** How the cluster is and what happened lately, as JSON for the page. Stateless. */
final class ClusterData {
    private ClusterData() {}

    /**
     * @param nearEnds sequences that soon have no numbers, as {@link ExhaustionList}
     * @param user who asks, empty if nobody logged in
     * @param events the newest first
     */
    static HttpReply of(
            ClusterReport report,
            List<SequenceInfo> nearEnds,
            List<Event> events,
            String user,
            Actor actor) {
        Json json = new Json();
        json.object(
                () ->
                        json.field("by", report.by())
                                .field("version", ServerVersion.current())
                                .field("user", user)
                                .field("tolerance", report.tolerance().text())
                                .array(
                                        "problems",
                                        report.problems(),
                                        (out, found) -> problem(out, found, actor))
                                .array("nearEnds", nearEnds, ClusterData::nearEnd)
                                .array("nodes", report.nodes(), ClusterData::node)
                                .array("groups", report.groups(), ClusterData::group)
                                .object("now", () -> rates(json, report.now()))
                                .array("seconds", report.seconds(), ClusterData::second)
                                .array("events", events, ClusterData::event));
        return HttpReply.ok(HttpReply.JSON, json.toString());
    }

    private static void problem(Json json, Problem problem, Actor actor) {
        String text = problem.textFor(info -> SequenceData.mayRead(actor, info));
        json.object(() -> json.field("text", text).field("advice", problem.advice()));
    }

    private static void nearEnd(Json json, SequenceInfo info) {
        json.object(
                () ->
                        json.field("text", ExhaustionList.text(info))
                                .field("advice", "raise its MAXVALUE, or let it CYCLE"));
    }

    private static void rates(Json json, Rates rates) {
        json.field("numbers", rates.numbers())
                .field("calls", rates.calls())
                .field("median", rates.medianNanos())
                .field("p99", rates.p99Nanos());
    }

    private static void node(Json json, NodeReport node) {
        var record = node.known().record();
        NodeStatus nodeStatus = node.nodeStatus();
        json.object(
                () ->
                        json.field("id", node.id())
                                .field("host", record.clientHost())
                                .field("address", record.clientHost() + ':' + record.clientPort())
                                .field("http", record.httpAddress())
                                .field("zone", node.known().zone())
                                .field("up", node.up())
                                .field("leaving", node.known().leaving())
                                .field("version", nodeStatus == null ? "" : nodeStatus.version())
                                .field(
                                        "clients",
                                        nodeStatus == null ? -1 : nodeStatus.connections())
                                .field(
                                        "diskFree",
                                        nodeStatus == null ? -1 : nodeStatus.diskFree()));
    }

    private static void group(Json json, GroupReport group) {
        json.object(
                () ->
                        json.field("group", group.group())
                                .field("leader", group.leader())
                                .array("members", group.members(), Json::item)
                                .array("learners", group.learners(), Json::item)
                                .field("rate", group.numbersPerSecond())
                                .array("followers", group.followers(), ClusterData::follower));
    }

    private static void follower(Json json, NodeStatus.Follower follower) {
        json.object(
                () ->
                        json.field("node", follower.node())
                                .field("behind", follower.behind())
                                .field("seconds", follower.behindSeconds()));
    }

    /** Short, as there are 300. */
    private static void second(Json json, ActivitySecond second) {
        json.array(
                List.of(second.numbers(), second.calls(), second.medianNanos(), second.p99Nanos()),
                Json::item);
    }

    private static void event(Json json, Event event) {
        json.object(
                () ->
                        json.field("time", event.millis())
                                .field("text", event.text())
                                .field("user", event.user())
                                .field("more", event.more()));
    }
}
