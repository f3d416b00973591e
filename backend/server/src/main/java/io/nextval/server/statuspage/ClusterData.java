package io.nextval.server.statuspage;

import com.fasterxml.jackson.core.JsonGenerator;

import io.nextval.server.cluster.MoveProgress;
import io.nextval.server.config.ServerVersion;
import io.nextval.server.endpoint.http.HttpReply;
import io.nextval.server.endpoint.http.Json;
import io.nextval.server.instruments.ClientActivity;
import io.nextval.server.instruments.Events.Event;
import io.nextval.server.query.run.Actor;
import io.nextval.server.state.view.SequenceInfo;
import io.nextval.server.status.ActivitySecond;
import io.nextval.server.status.ClusterReport;
import io.nextval.server.status.ClusterReport.GroupReport;
import io.nextval.server.status.ClusterReport.NodeReport;
import io.nextval.server.status.NodeStatus;
import io.nextval.server.status.PlannerStatus;
import io.nextval.server.status.Problem;
import io.nextval.server.status.Rates;

import java.io.IOException;
import java.util.List;

/** Writes the cluster's status and recent events as JSON for the web page. Stateless. */
final class ClusterData {
    private static final int CLIENTS_MAX = 20;

    private ClusterData() {}

    /** Writes the fields of one array element. */
    @FunctionalInterface
    private interface Element<T> {
        void write(JsonGenerator json, T value) throws IOException;
    }

    /**
     * @param nearEnds the sequences that will soon be exhausted; see {@link ExhaustionList}
     * @param events newest first
     * @param user the requesting user's name, or empty without a login
     */
    static HttpReply of(
            ClusterReport report,
            List<SequenceInfo> nearEnds,
            List<Event> events,
            String user,
            Actor actor) {
        PlannerStatus planner = report.planner();
        Json.Fields fields =
                json -> {
                    json.writeStringField("by", report.by());
                    json.writeStringField("version", ServerVersion.current());
                    json.writeStringField("user", user);
                    json.writeStringField("tolerance", report.tolerance().text());
                    json.writeStringField(
                            "moves",
                            MoveProgress.text(
                                    report.moves().slotsLeft(), report.moves().abortReason()));
                    objects(
                            json,
                            "problems",
                            report.problems(),
                            (out, p) -> problem(out, p, actor));
                    strings(json, "notes", planner.notes());
                    objects(json, "actions", planner.summaries(), ClusterData::action);
                    objects(json, "nearEnds", nearEnds, ClusterData::nearEnd);
                    objects(json, "nodes", report.nodes(), ClusterData::node);
                    objects(
                            json,
                            "groups",
                            report.groups(),
                            (out, group) -> group(out, group, report, planner));
                    objects(
                            json,
                            "clients",
                            report.clients(actor.seesAllClients() ? null : user).stream()
                                    .filter(
                                            of ->
                                                    !of.rate()
                                                            .client()
                                                            .protocol()
                                                            .equals(ClientActivity.GATEWAY))
                                    .limit(CLIENTS_MAX)
                                    .toList(),
                            ClusterData::client);
                    rates(json, report.now());
                    seconds(json, report.seconds());
                    objects(json, "events", events, ClusterData::event);
                };
        return HttpReply.ok(HttpReply.JSON, Json.DEFAULT.object(fields));
    }

    private static <T> void objects(
            JsonGenerator json, String name, List<T> values, Element<T> element)
            throws IOException {
        json.writeArrayFieldStart(name);
        for (T value : values) {
            json.writeStartObject();
            element.write(json, value);
            json.writeEndObject();
        }
        json.writeEndArray();
    }

    private static void strings(JsonGenerator json, String name, List<String> values)
            throws IOException {
        json.writeFieldName(name);
        json.writeArray(values.toArray(String[]::new), 0, values.size());
    }

    private static void problem(JsonGenerator json, Problem problem, Actor actor)
            throws IOException {
        json.writeStringField("text", problem.textFor(info -> SequenceData.mayRead(actor, info)));
        json.writeStringField(
                "advice", problem.adviceFor(info -> SequenceData.mayRead(actor, info)));
    }

    private static void action(JsonGenerator json, PlannerStatus.Summary action)
            throws IOException {
        json.writeStringField("heading", action.heading());
        json.writeStringField("text", action.text());
        json.writeStringField("obstacle", action.obstacle());
    }

    private static void client(JsonGenerator json, ClusterReport.NodeClient of) throws IOException {
        ClientActivity.Client client = of.rate().client();
        json.writeStringField("node", of.node());
        json.writeStringField("protocol", client.protocol());
        json.writeStringField("user", client.user());
        json.writeStringField("application", client.application());
        json.writeStringField("address", client.host());
        json.writeNumberField("connections", of.rate().connections());
        json.writeNumberField("rate", of.rate().callsPerSecond());
    }

    private static void nearEnd(JsonGenerator json, SequenceInfo info) throws IOException {
        json.writeStringField("text", ExhaustionList.text(info));
        json.writeStringField(
                "advice",
                info.definition().numbering().isNone()
                        ? "raise its MAXVALUE or enable CYCLE"
                        : "raise its MAXVALUE");
    }

    private static void rates(JsonGenerator json, Rates rates) throws IOException {
        json.writeObjectFieldStart("now");
        json.writeNumberField("numbers", rates.numbers());
        json.writeNumberField("calls", rates.calls());
        json.writeNumberField("median", rates.medianNanos());
        json.writeNumberField("p99", rates.p99Nanos());
        json.writeEndObject();
    }

    private static void node(JsonGenerator json, NodeReport node) throws IOException {
        var record = node.known().record();
        NodeStatus status = node.nodeStatus();
        json.writeStringField("id", node.id());
        json.writeStringField("host", record.clientHost());
        json.writeStringField("address", record.clientHost() + ':' + record.clientPort());
        json.writeStringField("http", record.httpAddress());
        json.writeStringField("zone", node.known().zone());
        json.writeBooleanField("up", node.up());
        json.writeBooleanField("leaving", node.known().leaving());
        json.writeStringField("version", status == null ? "" : status.version());
        json.writeNumberField("clients", status == null ? -1 : status.connections());
        json.writeNumberField("diskFree", status == null ? -1 : status.diskFree());
    }

    private static void group(
            JsonGenerator json, GroupReport group, ClusterReport report, PlannerStatus planner)
            throws IOException {
        json.writeNumberField("group", group.group());
        json.writeStringField("leader", group.leader());
        json.writeNumberField("slots", group.slots());
        json.writeBooleanField("idle", group.isIdleAmong(report.groups()));
        json.writeBooleanField("spare", planner.spareGroups().contains(group.group()));
        strings(json, "members", group.members());
        strings(json, "learners", group.learners());
        json.writeNumberField("rate", group.numbersPerSecond());
        objects(json, "followers", group.followers(), ClusterData::follower);
    }

    private static void follower(JsonGenerator json, NodeStatus.Follower follower)
            throws IOException {
        json.writeStringField("node", follower.node());
        json.writeNumberField("behind", follower.behind());
        json.writeNumberField("seconds", follower.behindSeconds());
    }

    /** Writes arrays instead of objects, to keep 300 of them short. */
    private static void seconds(JsonGenerator json, List<ActivitySecond> seconds)
            throws IOException {
        json.writeArrayFieldStart("seconds");
        for (ActivitySecond second : seconds) {
            long[] values = {
                second.numbers(), second.calls(), second.medianNanos(), second.p99Nanos()
            };
            json.writeArray(values, 0, values.length);
        }
        json.writeEndArray();
    }

    private static void event(JsonGenerator json, Event event) throws IOException {
        json.writeNumberField("time", event.millis());
        json.writeStringField("text", event.text());
        json.writeStringField("user", event.user());
        json.writeNumberField("more", event.more());
    }
}
