package io.nextval.server.statuspage;

import com.fasterxml.jackson.core.JsonGenerator;

import io.nextval.rules.Per;
import io.nextval.server.endpoint.http.AuthorizedRequest;
import io.nextval.server.endpoint.http.HttpReply;
import io.nextval.server.endpoint.http.Json;
import io.nextval.server.query.run.Actor;
import io.nextval.server.state.estimate.TimeLeft;
import io.nextval.server.state.view.CounterList;
import io.nextval.server.state.view.CounterSummary;
import io.nextval.server.state.view.SequenceInfo;
import io.nextval.server.statuspage.SequenceIndex.Row;
import io.nextval.sql.model.Days;
import io.nextval.sql.model.Numbering;

import java.io.IOException;
import java.time.LocalDate;
import java.time.Month;
import java.time.ZoneOffset;
import java.time.format.TextStyle;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * Writes one page of sequences as JSON, filtered by name and sorted. As in {@code
 * nextval.sequences}, every user sees all names, but only the usage of sequences that they may
 * read. Thread-safe; a call may take several milliseconds.
 */
final class SequenceData {
    private static final int ROWS = 50;

    /** For more rows, a user must search or use the console. */
    private static final int ROWS_MAX = 10_000;

    /** The page polls, so a sequence with more counters shows its accounts only by counter. */
    private static final int SUMMED_COUNTERS_MAX = 50_000;

    private SequenceData() {}

    static HttpReply of(List<Row> all, AuthorizedRequest request, Actor actor) {
        List<Row> found = search(all, request.parameter("search"));
        int last = Math.min(found.size(), ROWS_MAX);
        int from = Math.max(0, Math.min(number(request.parameter("from")), last - 1));
        from -= from % ROWS;
        List<Row> rows =
                SequenceOrder.of(request.parameter("order"))
                        .first(
                                found,
                                Math.max(1, Math.min(last, from + ROWS)),
                                info -> mayRead(actor, info));
        List<Row> shown = rows.subList(from, rows.size());
        int begin = from;
        String body =
                Json.DEFAULT.object(
                        json -> {
                            json.writeNumberField("all", all.size());
                            json.writeNumberField("found", found.size());
                            json.writeNumberField("reachable", last);
                            json.writeNumberField("from", begin);
                            json.writeArrayFieldStart("rows");
                            for (Row row : shown) {
                                writeRow(json, row, actor);
                            }
                            json.writeEndArray();
                        });
        return HttpReply.ok(HttpReply.JSON, body);
    }

    /** Parses a number; returns 0, as for an absent parameter, if it is malformed. */
    private static int number(String digits) {
        return digits.matches("[0-9]{1,8}") ? Integer.parseInt(digits) : 0;
    }

    private static List<Row> search(List<Row> all, String text) {
        String wanted = text.strip();
        if (wanted.isEmpty()) {
            return all;
        }
        boolean both = wanted.indexOf('.') >= 0; // a dot separates schema and name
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

    /** Searches case-insensitively. */
    static boolean contains(String name, String wanted) {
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

    private static void writeRow(JsonGenerator json, Row row, Actor actor) throws IOException {
        SequenceInfo info = row.info();
        json.writeStartObject();
        json.writeStringField("schema", info.schema());
        json.writeStringField("name", info.name());
        json.writeNumberField("group", row.group());
        json.writeStringField("contract", info.definition().strictness().toString());
        json.writeStringField("cache", String.valueOf(info.definition().cache()));
        json.writeBooleanField("cycle", info.definition().cycle());
        json.writeBooleanField("readable", mayRead(actor, info));
        json.writeStringField("numbering", numbering(info.definition().numbering()));
        json.writeStringField(
                "format",
                info.definition().numbering().formatOn(Days.of(LocalDate.now(ZoneOffset.UTC))));
        if (mayRead(actor, info)) {
            CounterSummary counters = info.counters();
            String ends = counters == null ? TimeLeft.text(info) : null;
            if (counters == null) {
                json.writeStringField(
                        "last", info.isCalled() ? String.valueOf(info.lastValue()) : "");
            } else {
                json.writeNumberField("counters", counters.count());
            }
            CounterList list = CounterData.mayList(actor, info) ? row.counters() : null;
            json.writeBooleanField("listable", list != null);
            if (list != null
                    && info.definition().accounts()
                    && (counters == null || counters.count() <= SUMMED_COUNTERS_MAX)) {
                CounterData.writeUnsettled(json, list.from(0));
            }
            json.writeNumberField("used", info.usedRatio());
            json.writeStringField("hour", String.valueOf(info.drawnLastHour()));
            json.writeStringField("ends", ends == null ? "" : ends);
        }
        json.writeEndObject();
    }

    /** Describes what selects a counter, as in "per series and year from April". */
    private static String numbering(Numbering numbering) {
        List<String> parts = new ArrayList<>();
        if (numbering.series()) {
            parts.add("series");
        }
        if (numbering.per() != Per.NONE) {
            String start =
                    Month.of(numbering.startMonth()).getDisplayName(TextStyle.FULL, Locale.ENGLISH);
            parts.add(
                    numbering.per().name().toLowerCase(Locale.ROOT)
                            + (!numbering.isFiscal()
                                    ? ""
                                    : " from "
                                            + (numbering.startDay() == 1
                                                    ? ""
                                                    : numbering.startDay() + " ")
                                            + start));
        }
        return parts.isEmpty() ? "" : "per " + String.join(" and ", parts);
    }
}
