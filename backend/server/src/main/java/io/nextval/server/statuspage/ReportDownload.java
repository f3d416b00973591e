package io.nextval.server.statuspage;

import static java.util.Objects.requireNonNull;

import io.nextval.server.auditreport.AuditReport;
import io.nextval.server.auditreport.ReportFormat;
import io.nextval.server.auditreport.ReportOrigin;
import io.nextval.server.auditreport.ReportScope;
import io.nextval.server.auditreport.RowStore;
import io.nextval.server.config.ServerVersion;
import io.nextval.server.endpoint.http.AuthorizedRequest;
import io.nextval.server.endpoint.http.HttpReply;
import io.nextval.server.state.view.Account;
import io.nextval.server.state.view.CounterInfo;
import io.nextval.server.state.view.CounterList;
import io.nextval.server.state.view.SequenceInfo;
import io.nextval.sql.error.SqlException;
import io.nextval.sql.model.Days;
import io.nextval.sql.model.Numbering;
import io.nextval.sql.model.QualifiedName;

import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;

/**
 * The auditor's report as a download. A node builds it in memory, so its size is limited.
 * Thread-safe; a call may scan all accounts of a sequence.
 */
final class ReportDownload {
    private static final long CHARS_MAX = 4_000_000;

    /** The overhead of a row in addition to its texts, in characters. */
    private static final int ROW_CHARS = 200;

    private long chars;

    private ReportDownload() {}

    /**
     * The parameters {@code series} and {@code start} limit the report to one counter; {@code
     * format} is csv or html.
     */
    static HttpReply of(
            CounterList list, AuthorizedRequest request, AccountData accounts, String clusterId) {
        SequenceInfo sequence = list.sequence();
        Numbering numbering = sequence.definition().numbering();
        if (!sequence.definition().accounts()) {
            return HttpReply.text(404, "the sequence keeps no accounts, so there is no report");
        }
        int start;
        try {
            start =
                    request.parameter("start").isEmpty()
                            ? Days.NONE
                            : numbering.periodStart(
                                    Days.parse(request.parameter("start"), "start", 0));
        } catch (SqlException e) {
            return HttpReply.text(400, String.valueOf(e.getMessage()));
        }
        ReportScope scope =
                new ReportScope(
                        new QualifiedName(sequence.schema(), sequence.name()),
                        numbering,
                        request.parameter("series"),
                        start,
                        start == Days.NONE ? Days.NONE : numbering.periodEnd(start),
                        ZoneOffset.UTC,
                        false);
        ReportOrigin origin =
                new ReportOrigin(
                        clusterId,
                        request.user().loggedIn() ? request.user().userName() : "",
                        "the status page of a node of version " + ServerVersion.current());
        return new ReportDownload()
                .build(list, scope, origin, request.parameter("format").equals("csv"), accounts);
    }

    private HttpReply build(
            CounterList list,
            ReportScope scope,
            ReportOrigin origin,
            boolean csv,
            AccountData accounts) {
        List<CounterInfo> counters = new ArrayList<>();
        list.from(0).forEachRemaining(counters::add);
        counters.removeIf(
                counter ->
                        counter.accounts() == null
                                || !scope.includesCounter(counter.series(), counter.periodStart()));
        counters.sort(
                Comparator.comparing(CounterInfo::series)
                        .thenComparingInt(CounterInfo::periodStart));
        AuditReport report =
                new AuditReport(
                        scope, list.sequence().definition().increment(), origin, CountedRows::new);
        for (CounterInfo counter : counters) {
            for (Iterator<Account> each =
                            requireNonNull(counter.accounts())
                                    .between(Long.MIN_VALUE, Long.MAX_VALUE, false, false);
                    each.hasNext(); ) {
                report.add(accounts.reported(list, counter, each.next()));
                if (chars > CHARS_MAX) {
                    return HttpReply.text(
                            413,
                            "the report is too large for this page; download that of one counter, or run nextval audit");
                }
            }
        }
        StringWriter text = new StringWriter();
        try {
            report.write(csv ? ReportFormat.CSV : ReportFormat.HTML, Instant.now(), text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        String file =
                "audit-"
                        + list.sequence().name().replaceAll("[^A-Za-z0-9_-]", "_")
                        + (csv ? ".csv" : ".html");
        return HttpReply.ok(
                        csv ? "text/csv; charset=utf-8" : "text/html; charset=utf-8",
                        text.toString())
                .with("Content-Disposition", "attachment; filename=\"" + file + '"');
    }

    private final class CountedRows implements RowStore {
        private final List<List<String>> rows = new ArrayList<>();

        @Override
        public void add(List<String> row) {
            rows.add(row);
            chars +=
                    ROW_CHARS
                            + row.stream()
                                    .flatMapToInt(String::chars)
                                    .map(ReportDownload::written)
                                    .sum();
        }

        @Override
        public Iterator<List<String>> iterator() {
            return rows.iterator();
        }
    }

    /** The most that a character takes in the reply: as an HTML entity, or in UTF-8. */
    private static int written(int character) {
        return "&<>\"'".indexOf(character) >= 0 ? 6 : character < 0x80 ? 1 : 3;
    }
}
