package io.nextval.server.cli.status;

import io.nextval.server.cli.status.ClusterStatus.Problem;
import io.nextval.server.text.TextTable;

import java.util.ArrayList;
import java.util.List;

/**
 * Lays out a status for a screen of a given size. The problems come first, and the plot gets the
 * lines that are left over.
 */
final class ScreenText {
    private static final int HISTORY_SECONDS = 300;
    private static final int PLOT_LINES_MIN = 2;
    private static final int PLOT_LINES_MAX = 12;
    private static final int EVENTS_MAX = 15;
    private static final int WRAPPED_MIN = 20;

    /** On a lower screen, the plot needs the lines that would explain the table of groups. */
    private static final int EXPLAINED_HEIGHT_MIN = 30;

    private static final String CAPTION = "numbers/s in the last 5 minutes";
    private static final String MORE = "…";

    private final ClusterStatus status;
    private final int width;
    private final int height;

    private ScreenText(ClusterStatus status, int width, int height) {
        this.status = status;
        this.width = width;
        this.height = height;
    }

    /**
     * Returns at most {@code height} lines, none longer than {@code width}.
     *
     * @param clock the current time, as it is displayed
     */
    static List<String> of(ClusterStatus status, String clock, int width, int height) {
        return new ScreenText(status, width, height).lines(clock);
    }

    private List<String> lines(String clock) {
        StatusText text = new StatusText(status, width);
        List<String> problems = problems(text.problemPrefix());
        List<String> tables = new ArrayList<>();
        if (!status.nodes().isEmpty()) {
            tables.add("");
            tables.addAll(text.nodes());
            tables.add("");
            tables.addAll(text.groups(height >= EXPLAINED_HEIGHT_MIN));
            if (!status.planner().actions().isEmpty()) {
                tables.add("");
                tables.addAll(text.actions());
            }
            if (!status.endings().isEmpty()) {
                tables.add("");
                tables.addAll(text.endings());
            }
        }
        List<String> head = new ArrayList<>(text.head());
        String last = head.isEmpty() ? "" : head.remove(head.size() - 1);
        int gap = width - TextTable.width(last) - TextTable.width(clock);
        head.add(last + " ".repeat(Math.max(1, gap)) + clock);

        int room = height - head.size() - problems.size() - 1;
        if (tables.size() > room) {
            tables = new ArrayList<>(tables.subList(0, Math.max(0, room - 1)));
            tables.add(MORE);
        }
        int left = room - tables.size();
        int most = Math.max(0, Math.min(EVENTS_MAX, left / 2 - 1));
        List<String> events = new ArrayList<>(text.events(most));
        if (!events.isEmpty()) {
            events.add(0, "");
        }
        List<String> all = new ArrayList<>(problems);
        all.add("");
        all.addAll(head);
        all.addAll(plot(left - events.size()));
        all.addAll(tables);
        all.addAll(events);
        return all.stream().limit(height).map(StatusText::plain).map(this::cut).toList();
    }

    private List<String> plot(int room) {
        List<String> lines = new ArrayList<>();
        int height = Math.min(room - 2, PLOT_LINES_MAX);
        if (height < PLOT_LINES_MIN || status.history().isEmpty()) {
            return lines;
        }
        lines.add("");
        lines.addAll(Plot.lines(status.history(), HISTORY_SECONDS, width, height));
        if (lines.size() == 1) {
            return List.of();
        }
        lines.add(" ".repeat(Plot.MARGIN) + CAPTION);
        return lines;
    }

    /** Lists the problems in at most half of the screen, with their advice if it fits. */
    private List<String> problems(String prefix) {
        List<String> lines = new ArrayList<>();
        if (status.problems().isEmpty()) {
            lines.add(StatusText.HEALTHY);
            return lines;
        }
        boolean roomy = status.problems().size() * 2 <= height / 2;
        for (Problem problem : status.problems()) {
            if (roomy) {
                wrap(prefix + problem.text(), lines);
                wrap(problem.advice().isEmpty() ? "" : "  " + problem.advice(), lines);
            } else {
                lines.add(prefix + problem.text());
            }
        }
        int most = Math.max(1, height / 2);
        if (lines.size() > most) {
            int left = lines.size() - most + 1;
            lines = new ArrayList<>(lines.subList(0, most - 1));
            lines.add(prefix + left + " more");
        }
        return lines;
    }

    /** Wraps a text at word boundaries, and indents the continuation lines. */
    private void wrap(String text, List<String> lines) {
        String rest = text;
        while (TextTable.width(rest) > width && width > WRAPPED_MIN) {
            int end = rest.lastIndexOf(' ', width);
            if (end <= 2) {
                break;
            }
            lines.add(rest.substring(0, end));
            rest = "  " + rest.substring(end + 1);
        }
        if (!rest.isBlank()) {
            lines.add(rest);
        }
    }

    private String cut(String line) {
        if (TextTable.width(line) <= width) {
            return line;
        }
        return line.substring(0, line.offsetByCodePoints(0, Math.max(0, width - 1))) + MORE;
    }
}
