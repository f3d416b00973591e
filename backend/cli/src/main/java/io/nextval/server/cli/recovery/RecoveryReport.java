package io.nextval.server.cli.recovery;

import io.nextval.server.consensus.raft.StoredGroup.Written;
import io.nextval.server.state.view.SequenceInfo;
import io.nextval.server.text.PlainText;

import java.io.PrintWriter;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;

/** Describes a planned recovery to the operator, who must confirm it. */
public final class RecoveryReport {
    private static final int EXAMPLES = 10;
    private static final String ROW = "  %-40s %20s %20s%n";

    private final Recovery recovery;

    public RecoveryReport(Recovery recovery) {
        this.recovery = recovery;
    }

    /** Prints the age of the logs, sample sequences with their next numbers, and all warnings. */
    public void print(PrintWriter out) {
        Instant now = Instant.now();
        recovery.groups().verdict().headline().forEach(line -> line(out, line));
        recovery.lastWritten()
                .forEach(
                        (group, time) ->
                                out.printf(
                                        "  last entry written  %s (%s)%n",
                                        written(time, now), name(group)));
        recovery.sources()
                .forEach(
                        (group, node) ->
                                out.printf("  %-19s from the log of node %s%n", name(group), node));
        RecoveredGroups groups = recovery.groups();
        List<RecoveryMargin> moves = groups.moves();
        line(out, "  sequences           " + (moves.size() + groups.counterMoves().size()));
        if (!moves.isEmpty()) {
            out.println();
            out.printf(ROW, "sequence", "last known number", "next number");
        }
        for (RecoveryMargin move : moves.subList(0, Math.min(EXAMPLES, moves.size()))) {
            SequenceInfo from = move.from();
            out.printf(
                    ROW,
                    PlainText.oneLine(String.valueOf(move.name())),
                    from.isCalled() ? from.lastValue() : "none",
                    move.to().ended() ? "none" : move.to().value());
        }
        if (moves.size() > EXAMPLES) {
            line(out, "  and " + (moves.size() - EXAMPLES) + " others");
        }
        out.println();
        for (int group : recovery.onlySnapshots()) {
            line(
                    out,
                    "  group "
                            + group
                            + " has a snapshot but no log: everything after the snapshot is lost");
        }
        for (RecoveryMargin move : moves) {
            if (!move.remark().isEmpty()) {
                line(out, "  " + move.name() + " " + move.remark());
            }
        }
        for (CounterMargin move : groups.counterMoves()) {
            line(out, "  " + move.name() + " " + move.remark());
        }
        for (String name : groups.dropped()) {
            line(
                    out,
                    "  "
                            + name
                            + " was dropped by one of the last statements, and is not restored");
        }
        for (String schema : groups.schemas()) {
            line(out, "  the schema " + schema + " is recreated, because it contains sequences");
        }
        groups.notes().forEach(note -> line(out, "  " + note));
        groups.warnings().forEach(warning -> line(out, "  warning: " + warning));
        out.println();
        groups.verdict().lines().forEach(line -> line(out, line));
    }

    private static void line(PrintWriter out, String line) {
        out.println(PlainText.oneLine(line));
    }

    private static String name(int group) {
        return group == 0 ? "catalog" : "group " + group;
    }

    private static String written(Written written, Instant now) {
        Instant at = written.time().truncatedTo(ChronoUnit.SECONDS);
        if (!written.logged()) {
            return "unknown, possibly long before " + at;
        }
        Duration ago = Duration.between(at, now);
        String age =
                ago.toDays() > 0
                        ? ago.toDays() + " days"
                        : ago.toHours() > 0 ? ago.toHours() + " hours" : ago.toMinutes() + " min";
        return at + ", " + age + " ago";
    }
}
