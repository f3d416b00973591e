package io.nextval.server.cluster.clock;

import java.time.Duration;

/**
 * A clock that is wrong, or may be.
 *
 * @param subject the affected node, such as {@code node n2}, or {@code cluster}
 */
public record ClockProblem(String subject, String text, String advice) {
    static ClockProblem outvoted(String node, long aheadMillis) {
        return new ClockProblem(
                "node " + node,
                "the clock of node "
                        + node
                        + " is "
                        + length(aheadMillis)
                        + (aheadMillis > 0 ? " ahead of" : " behind")
                        + " the other nodes",
                "synchronize its clock with NTP; until then, it uses the time of the other nodes");
    }

    static ClockProblem disputed(ClockReading earliest, ClockReading latest) {
        return new ClockProblem(
                "cluster",
                "the clocks of nodes "
                        + earliest.node()
                        + " and "
                        + latest.node()
                        + " differ by "
                        + length(latest.aheadOf(earliest))
                        + ", and no majority confirms either",
                "synchronize the clocks with NTP; while their dates differ, a draw that needs"
                        + " today's date waits, unless it passes on_date");
    }

    static ClockProblem jumped(String node, long aheadMillis) {
        return new ClockProblem(
                "node " + node,
                "the clock of node "
                        + node
                        + " has jumped "
                        + length(aheadMillis)
                        + (aheadMillis > 0 ? " forward" : " back"),
                "check the clock, which dates documents although no other node confirms it; see"
                        + " docs/incidents/clock.md");
    }

    private static String length(long millis) {
        double seconds = Math.abs(millis) / 1e3;
        long day = Duration.ofDays(1).toSeconds();
        long hour = Duration.ofHours(1).toSeconds();
        if (seconds >= 2 * day) {
            return Math.round(seconds / day) + " days";
        } else if (seconds >= 2 * hour) {
            return Math.round(seconds / hour) + " hours";
        }
        return seconds >= 120
                ? Math.round(seconds / 60) + " minutes"
                : Math.round(seconds) + " seconds";
    }
}
