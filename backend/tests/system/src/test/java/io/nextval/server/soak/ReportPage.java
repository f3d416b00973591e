package io.nextval.server.soak;

import com.google.errorprone.annotations.FormatMethod;

import io.nextval.server.soak.faults.FaultKind;
import io.nextval.testkit.history.Silence;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;

/** A run's report as one HTML page that needs no other file. */
final class ReportPage {
    private static final String HEAD =
            """
            <!DOCTYPE html>
            <html lang="en"><meta charset="utf-8"><title>Nextval fault run</title>
            <style>
            body { font: 14px system-ui, sans-serif; margin: 2em; color: #222; }
            td, th { padding: 2px 14px 2px 0; text-align: left; }
            pre { white-space: pre-wrap; }
            svg { font-size: 11px; display: block; }
            .HELD { color: #176f2c; } .BROKEN, .UNKNOWN { color: #b3261e; }
            </style>
            """;

    private static final int LEFT = 140;
    private static final int WIDTH = 1000;
    private static final int PLOT_TOP = 10;
    private static final int PLOT_HEIGHT = 140;
    private static final int LANES_TOP = PLOT_TOP + PLOT_HEIGHT + 24;
    private static final int LANE_HEIGHT = 14;
    private static final int TICKS = 10;

    private final StringBuilder html = new StringBuilder(HEAD);

    private ReportPage() {}

    static String of(SoakReport report) {
        ReportPage page = new ReportPage();
        page.summary(report);
        report.rounds().forEach(page::round);
        return page.html.toString();
    }

    private void summary(SoakReport report) {
        add(
                "<h1 class='%s'>%s</h1><p>%s</p>",
                report.verdict(), report.verdict(), report.headline());
        add("<pre>%s</pre><p>%s</p>", escape(report.explanations()), report.transfers());
        add("<table><tr><th>fault<th>fired<th>");
        for (FaultKind kind : FaultKind.values()) {
            add(
                    "<tr><td>%s<td>%d<td>%s",
                    kind.label(), report.count(kind, true), report.remark(kind));
        }
        add("</table><h2>Lost values</h2><p>The %s.</p>", LostValues.CAPTION);
        add("<table><tr><th>%s", String.join("<th>", LostValues.COLUMNS));
        report.lost().rows().forEach(row -> add("<tr><td>%s", String.join("<td>", row)));
        add("</table><p>%s</p>", report.elections());
    }

    private void round(Round round) {
        add("<h2>Cluster of %d</h2><pre>%s</pre>", round.size(), escape(round.report().toString()));
        add(
                "<p>Answers per second. Grey: no quorum. Orange: a fault; pale if it had no effect.</p>");
        List<FaultKind> lanes =
                round.events().stream().map(Schedule.Event::kind).distinct().sorted().toList();
        add(
                "<svg width='%d' height='%d'>",
                LEFT + WIDTH + 30, LANES_TOP + lanes.size() * LANE_HEIGHT);
        throughput(round);
        for (int i = 0; i < lanes.size(); i++) {
            label(LANES_TOP + i * LANE_HEIGHT + 10, lanes.get(i).label());
        }
        for (Schedule.Event event : round.events()) {
            double from = x(round, event.fromNanos());
            add(
                    "<rect x='%.1f' y='%d' width='%.1f' height='%d' fill='%s'/>",
                    from,
                    LANES_TOP + lanes.indexOf(event.kind()) * LANE_HEIGHT,
                    Math.max(1, x(round, event.untilNanos()) - from),
                    LANE_HEIGHT - 2,
                    event.evidence().isPresent() ? "#d9730d" : "#f5d9bd");
        }
        add("</svg><details><summary>Faults in order</summary><table>");
        add("<tr><th>second<th>fault<th>nodes<th>evidence");
        round.events().stream()
                .sorted(Comparator.comparingLong(Schedule.Event::fromNanos))
                .forEach(
                        event ->
                                add(
                                        "<tr><td>%.1f to %.1f<td>%s<td>%s<td>%s",
                                        (event.fromNanos() - round.beginNanos()) / 1e9,
                                        (event.untilNanos() - round.beginNanos()) / 1e9,
                                        event.kind().label(),
                                        escape(event.nodes()),
                                        escape(event.evidence().orElse("none"))));
        add("</table></details>");
        add("<details><summary>Silences of more than %d s</summary>", Silence.NOTABLE.toSeconds());
        round.silences().stream()
                .filter(each -> each.silence().waited().compareTo(Silence.NOTABLE) > 0)
                .forEach(each -> add("<pre>%s</pre>", escape(each.text())));
        add("</details>");
    }

    private void throughput(Round round) {
        band(LEFT, LEFT + WIDTH, "#ccc");
        round.healthy()
                .forEach(
                        span ->
                                band(
                                        x(round, span.fromNanos()),
                                        x(round, span.untilNanos()),
                                        "#f4f7fb"));
        List<Integer> answers = round.answersPerSecond();
        int most = Math.max(1, Collections.max(answers));
        double step = (double) WIDTH / answers.size();
        for (int second = 0; second < answers.size(); second++) {
            double height = (double) answers.get(second) * PLOT_HEIGHT / most;
            add(
                    "<rect x='%.1f' y='%.1f' width='%.1f' height='%.1f' fill='#2f6db5'/>",
                    LEFT + second * step, PLOT_TOP + PLOT_HEIGHT - height, step, height);
        }
        label(PLOT_TOP + 8, most + "/s");
        label(PLOT_TOP + PLOT_HEIGHT, "0");
        int tick = 10 * (1 + answers.size() / (10 * TICKS));
        for (int second = 0; second <= answers.size(); second += tick) {
            add(
                    "<text x='%.1f' y='%d' text-anchor='middle'>%d s</text>",
                    LEFT + second * step, LANES_TOP - 10, second);
        }
    }

    private void band(double from, double until, String colour) {
        add(
                "<rect x='%.1f' y='%d' width='%.1f' height='%d' fill='%s'/>",
                from, PLOT_TOP, until - from, PLOT_HEIGHT, colour);
    }

    private void label(int y, String text) {
        add("<text x='%d' y='%d' text-anchor='end'>%s</text>", LEFT - 6, y, text);
    }

    private static double x(Round round, long nanos) {
        double share = (nanos - round.beginNanos()) / 1e9 / round.answersPerSecond().size();
        return LEFT + WIDTH * Math.max(0, Math.min(1, share));
    }

    @FormatMethod
    private void add(String format, Object... values) {
        html.append(String.format(Locale.ROOT, format, values)).append('\n');
    }

    private static String escape(String text) {
        return text.replace("&", "&amp;").replace("<", "&lt;");
    }
}
