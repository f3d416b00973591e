package io.nextval.server.monitoring.page;

import io.nextval.server.endpoint.http.HttpQuestion;
import io.nextval.server.endpoint.http.HttpReply;
import io.nextval.server.endpoint.http.Json;
import io.nextval.server.monitoring.page.SequenceIndex.Row;
import io.nextval.server.query.run.Actor;
import io.nextval.server.query.view.CatalogRows;
import io.nextval.server.state.estimate.TimeLeft;
import io.nextval.server.state.view.SequenceInfo;

import java.util.ArrayList;
import java.util.List;

/**
 * One page of the sequences, as JSON: those whose names have a text in them, in an order. Everybody
 * sees all names, and what a sequence does only who may read it, as in {@code nextval.sequences}.
 * Any thread that may work for some milliseconds.
 */
final class SequenceData {
    private static final int ROWS = 50;

    /** Who wants more searches, or asks the console. */
    private static final int ROWS_MAX = 10_000;

    private SequenceData() {}

    static HttpReply of(List<Row> all, HttpQuestion question, Actor actor) {
        List<Row> found = search(all, question.parameter("search"));
        int last = Math.min(found.size(), ROWS_MAX);
        int from = Math.max(0, Math.min(number(question.parameter("from")), last - 1));
        from -= from % ROWS;
        List<Row> rows =
                SequenceOrder.of(question.parameter("order"))
                        .first(
                                found,
                                Math.max(1, Math.min(last, from + ROWS)),
                                info -> mayRead(actor, info));
        List<Row> shown = rows.subList(from, rows.size());
        int begin = from;
        Json json = new Json();
        json.object(
                () ->
                        json.field("all", all.size())
                                .field("found", found.size())
                                .field("reachable", last)
                                .field("from", begin)
                                .array("rows", shown, (to, row) -> row(to, row, actor)));
        return HttpReply.ok(HttpReply.JSON, json.toString());
    }

    /** What is no number is 0, as if it was not there. */
    private static int number(String digits) {
        return digits.matches("[0-9]{1,8}") ? Integer.parseInt(digits) : 0;
    }

    private static List<Row> search(List<Row> all, String text) {
        String wanted = text.strip();
        if (wanted.isEmpty()) {
            return all;
        }
        boolean both = wanted.indexOf('.') >= 0; // which stands between schema and name
        List<Row> found = new ArrayList<>();
        for (Row row : all) {
            String schema = row.info().schema();
            String name = row.info().name();
            if (contains(name, wanted)
                    || contains(schema, wanted)
                    || (both && contains(schema + '.' + name, wanted))) {
                found.add(row);
            }
        }
        return found;
    }

    /** In capitals or small letters. */
    private static boolean contains(String name, String wanted) {
        char small = Character.toLowerCase(wanted.charAt(0));
        char large = Character.toUpperCase(small);
        for (int i = 0; i <= name.length() - wanted.length(); i++) {
            char c = name.charAt(i);
            if ((c == small || c == large)
                    && name.regionMatches(true, i, wanted, 0, wanted.length())) {
                return true;
            }
        }
        return false;
    }

    static boolean mayRead(Actor actor, SequenceInfo info) {
        return actor.mayMonitor(info);
    }

    private static void row(Json json, Row row, Actor actor) {
        SequenceInfo info = row.info();
        json.object(
                () -> {
                    json.field("schema", info.schema())
                            .field("name", info.name())
                            .field("group", row.group())
                            .field("contract", CatalogRows.strictness(info.definition()))
                            .field("cache", String.valueOf(info.definition().cache()))
                            .field("cycle", info.definition().cycle())
                            .field("readable", mayRead(actor, info));
                    if (mayRead(actor, info)) {
                        readable(json, info);
                    }
                });
    }

    private static void readable(Json json, SequenceInfo info) {
        String ends = TimeLeft.text(info);
        json.field("last", info.isCalled() ? String.valueOf(info.lastValue()) : "")
                .field("used", info.usedRatio())
                .field("hour", String.valueOf(info.drawnLastHour()))
                .field("ends", ends == null ? "" : ends);
    }
}
