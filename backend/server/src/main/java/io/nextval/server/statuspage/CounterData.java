package io.nextval.server.statuspage;

import com.fasterxml.jackson.core.JsonGenerator;

import io.nextval.server.command.value.Privileges;
import io.nextval.server.endpoint.http.AuthorizedRequest;
import io.nextval.server.endpoint.http.HttpReply;
import io.nextval.server.endpoint.http.Json;
import io.nextval.server.query.run.Actor;
import io.nextval.server.state.value.NumbersLeft;
import io.nextval.server.state.view.AccountList;
import io.nextval.server.state.view.CounterInfo;
import io.nextval.server.state.view.CounterList;
import io.nextval.server.state.view.CounterSummary;
import io.nextval.server.state.view.SequenceInfo;
import io.nextval.server.statuspage.SequenceIndex.Row;
import io.nextval.sql.model.Days;
import io.nextval.sql.model.SequenceDefinition;

import java.io.IOException;
import java.math.BigInteger;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.function.Function;

/**
 * The first counters of one sequence, as JSON: the latest period first, and within a period those
 * closest to exhaustion. Like {@code nextval.series}, it requires USAGE or SELECT. Thread-safe; a
 * call may scan all counters of the sequence.
 */
final class CounterData {
    private static final int ROWS = 50;

    private CounterData() {}

    static boolean mayList(Actor actor, SequenceInfo sequence) {
        return actor.may(Privileges.USAGE | Privileges.SELECT, sequence);
    }

    static HttpReply of(List<Row> all, AuthorizedRequest request, Actor actor) {
        String search = request.parameter("search").strip();
        return ofSequence(
                all,
                request,
                actor,
                list ->
                        HttpReply.ok(
                                HttpReply.JSON,
                                Json.DEFAULT.object(json -> write(json, list, search))));
    }

    /**
     * Answers about the sequence that the request names, if the user may read its counters and
     * accounts.
     */
    static HttpReply ofSequence(
            List<Row> all,
            AuthorizedRequest request,
            Actor actor,
            Function<CounterList, HttpReply> answer) {
        String schema = request.parameter("schema");
        String name = request.parameter("name");
        CounterList list =
                all.stream()
                        .filter(
                                row ->
                                        row.info().name().equals(name)
                                                && row.info().schema().equals(schema))
                        .findAny()
                        .map(Row::counters)
                        .orElse(null);
        if (list == null) {
            return HttpReply.text(
                    404, "there is no sequence with counters or accounts of this name");
        } else if (!mayList(actor, list.sequence())) {
            return HttpReply.text(403, "the counters require USAGE or SELECT on the sequence");
        }
        return answer.apply(list);
    }

    private static void write(JsonGenerator json, CounterList list, String search)
            throws IOException {
        SequenceDefinition definition = list.sequence().definition();
        Comparator<CounterInfo> order = order(definition.increment());
        PriorityQueue<CounterInfo> first = new PriorityQueue<>(order.reversed());
        long found = 0;
        for (Iterator<? extends CounterInfo> each = list.from(0); each.hasNext(); ) {
            CounterInfo counter = each.next();
            if (search.isEmpty() || SequenceData.contains(counter.series(), search)) {
                found++;
                if (first.size() < ROWS) {
                    first.add(counter);
                } else if (order.compare(counter, first.element()) < 0) {
                    first.remove();
                    first.add(counter);
                }
            }
        }
        CounterSummary summary = list.sequence().counters();
        int closedBefore = summary == null ? Days.NONE : summary.closedBefore();
        json.writeBooleanField("accounts", definition.accounts());
        json.writeNumberField("found", found);
        json.writeBooleanField("series", definition.numbering().series());
        json.writeStringField("zone", definition.numbering().zone());
        json.writeStringField("closedBefore", text(closedBefore));
        json.writeArrayFieldStart("rows");
        for (CounterInfo counter : first.stream().sorted(order).toList()) {
            int end = definition.numbering().periodEnd(counter.periodStart());
            json.writeStartObject();
            json.writeStringField("series", counter.series());
            json.writeStringField("start", text(counter.periodStart()));
            json.writeStringField("end", text(end));
            json.writeBooleanField("closed", end != Days.NONE && end < closedBefore);
            json.writeStringField(
                    "last", counter.isCalled() ? String.valueOf(counter.lastValue()) : "");
            writeUnsettled(json, List.of(counter).iterator());
            AccountList accounts = counter.accounts();
            json.writeNumberField("summarized", accounts == null ? 0 : accounts.summarizedCount());
            json.writeNumberField(
                    "used", NumbersLeft.used(definition, counter.lastValue(), counter.isCalled()));
            json.writeEndObject();
        }
        json.writeEndArray();
    }

    /** Writes how many numbers of these counters are open, void and skipped. */
    static void writeUnsettled(JsonGenerator json, Iterator<? extends CounterInfo> counters)
            throws IOException {
        long open = 0;
        long voided = 0;
        BigInteger skipped = BigInteger.ZERO;
        while (counters.hasNext()) {
            AccountList accounts = counters.next().accounts();
            if (accounts != null) {
                open += accounts.openCount();
                voided += accounts.voidCount();
                skipped = skipped.add(accounts.skippedCount());
            }
        }
        json.writeNumberField("open", open);
        json.writeNumberField("void", voided);
        json.writeStringField("skipped", skipped.toString());
    }

    private static Comparator<CounterInfo> order(long increment) {
        Comparator<CounterInfo> byValue = Comparator.comparingLong(CounterInfo::lastValue);
        return Comparator.comparingInt(CounterInfo::periodStart)
                .reversed()
                .thenComparing(increment > 0 ? byValue.reversed() : byValue)
                .thenComparing(CounterInfo::series);
    }

    static String text(int day) {
        return day == Days.NONE ? "" : Days.text(day);
    }
}
