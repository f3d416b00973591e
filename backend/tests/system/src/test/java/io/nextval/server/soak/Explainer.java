package io.nextval.server.soak;

import io.nextval.server.soak.testbed.LeaderEvent;
import io.nextval.server.soak.testbed.LeaderEvent.Elected;
import io.nextval.server.soak.testbed.LeaderEvent.Ready;
import io.nextval.server.soak.testbed.LeaderEvent.SteppedDown;
import io.nextval.server.soak.testbed.SlotHistory;
import io.nextval.server.soak.workloads.Load;
import io.nextval.testkit.history.Silence;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.SortedSet;

/**
 * Explains a silence: which faults were in effect and, for the sequence's group, which node led,
 * when it was elected, and when it had applied its log. Times are seconds since the silence began.
 *
 * @param logged what the nodes have logged, the oldest first
 * @param origin the time at which {@link System#nanoTime} was 0
 */
record Explainer(
        List<LeaderEvent> logged, List<Schedule.Event> faults, SlotHistory slots, Instant origin) {
    private static final int CATALOG = 0;

    /** A node that was just started or resumed is still slow, so its fault may be the cause. */
    private static final Duration AFTERMATH = Duration.ofSeconds(10);

    /** A silence, the groups that may have had its sequence, and the explanation. */
    record Explained(Silence silence, SortedSet<Integer> groups, String text) {}

    /** The longest first. Of the silences that share their time, groups and bound, one is kept. */
    List<Explained> explain(List<Silence> silences) {
        List<Explained> kept = new ArrayList<>();
        for (Silence silence :
                silences.stream()
                        .sorted(Comparator.comparing(Silence::waited).reversed())
                        .toList()) {
            SortedSet<Integer> groups =
                    slots.groupsOf(
                            Load.namesOf(silence.sequence()),
                            silence.fromNanos(),
                            silence.untilNanos());
            if (kept.stream().noneMatch(other -> covers(other, silence, groups))) {
                kept.add(new Explained(silence, groups, text(silence, groups)));
            }
        }
        return kept;
    }

    private static boolean covers(Explained longer, Silence silence, SortedSet<Integer> groups) {
        return longer.silence().overlaps(silence)
                && longer.groups().equals(groups)
                && Schedule.silenceMax(longer.silence().sequence())
                        .equals(Schedule.silenceMax(silence.sequence()));
    }

    private String text(Silence silence, SortedSet<Integer> groups) {
        Instant from = origin.plusNanos(silence.fromNanos());
        Instant until = origin.plusNanos(silence.untilNanos());
        List<String> lines = new ArrayList<>();
        lines.add(
                String.format(
                        Locale.ROOT,
                        "%s was silent for %.1f s, from %s until %s",
                        silence.sequence(),
                        silence.waited().toMillis() / 1e3,
                        from.truncatedTo(ChronoUnit.MILLIS),
                        since(from, until)));
        lines.addAll(faultsDuring(from, until));
        for (int group : groups) {
            lines.addAll(leaders(group, from, until));
        }
        // A call needs the catalog only for DDL, and to look its sequence up.
        if (silence.sequence().equals(Load.DDL) || !during(CATALOG, from, until).isEmpty()) {
            lines.addAll(leaders(CATALOG, from, until));
        }
        return String.join("\n", lines);
    }

    private List<String> faultsDuring(Instant from, Instant until) {
        List<String> lines = new ArrayList<>();
        for (Schedule.Event fault : faults) {
            Instant begin = origin.plusNanos(fault.fromNanos());
            Instant end = origin.plusNanos(fault.recoveredNanos());
            if (begin.isBefore(until) && end.plus(AFTERMATH).isAfter(from)) {
                lines.add(
                        "  %s: %s (%s), from %s, repaired at %s, recovered at %s"
                                .formatted(
                                        end.isAfter(from) ? "fault" : "earlier fault",
                                        fault.kind().label(),
                                        fault.nodes(),
                                        since(from, begin),
                                        since(from, origin.plusNanos(fault.untilNanos())),
                                        since(from, end)));
            }
        }
        return lines.isEmpty() ? List.of("  no fault was in effect") : lines;
    }

    /** The last leader before the silence, and all that happened during it. */
    private List<String> leaders(int group, Instant from, Instant until) {
        List<LeaderEvent> before = during(group, Instant.MIN, from);
        List<LeaderEvent> during = during(group, from, until);
        List<LeaderEvent> shown =
                new ArrayList<>(before.subList(lastElection(before), before.size()));
        shown.addAll(during);
        List<String> lines = new ArrayList<>();
        lines.add(group == CATALOG ? "  the catalog:" : "  group " + group + ":");
        shown.forEach(event -> lines.add("    " + since(from, event.time()) + " " + what(event)));
        if (during.isEmpty()) {
            lines.add("    no node logged a change of leader during the silence");
        }
        return lines;
    }

    /** A node of release 0.5.0 or older does not log its election, but only that it is ready. */
    private static int lastElection(List<LeaderEvent> events) {
        int found = 0;
        String elected = "";
        for (int i = 0; i < events.size(); i++) {
            LeaderEvent event = events.get(i);
            if (isWin(event)) {
                found = i;
                elected = event.node();
            } else if (event instanceof Ready) {
                found = event.node().equals(elected) ? found : i;
                elected = "";
            }
        }
        return found;
    }

    /** Omits the followers that keep up. */
    private List<LeaderEvent> during(int group, Instant from, Instant until) {
        return logged.stream()
                .filter(event -> event.group() == group)
                .filter(event -> event.time().isAfter(from) && !event.time().isAfter(until))
                .filter(
                        event ->
                                !(event instanceof Elected heard)
                                        || isWin(heard)
                                        || heard.replays())
                .toList();
    }

    private static boolean isWin(LeaderEvent event) {
        return event instanceof Elected elected && elected.leader().equals(elected.node());
    }

    private static String what(LeaderEvent event) {
        if (event instanceof Elected elected) {
            return String.format(
                    Locale.ROOT,
                    "%s %s in term %d, with %,d of its entries left to apply",
                    event.node(),
                    isWin(event) ? "was elected" : "followed " + elected.leader(),
                    elected.term(),
                    elected.backlog());
        }
        return event.node()
                + (event instanceof SteppedDown
                        ? " stepped down"
                        : " had applied its log, and began to serve");
    }

    private static String since(Instant from, Instant time) {
        return String.format(Locale.ROOT, "%+.1f s", Duration.between(from, time).toMillis() / 1e3);
    }
}
