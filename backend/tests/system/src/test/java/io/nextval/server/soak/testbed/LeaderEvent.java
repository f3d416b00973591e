package io.nextval.server.soak.testbed;

import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** What a node has logged about the leadership of a group. */
public sealed interface LeaderEvent {
    Pattern LINE =
            Pattern.compile(
                    "(?<time>\\d{4}-\\S+) INFO +\\[.*?] \\w+: group (?<group>\\d+): "
                            + "(?:(?<ready>leading)|not leading any more"
                            + "|(?<leader>\\S+) is the leader in term (?<term>\\d+); this node has"
                            + " applied its log up to entry (?<applied>-?\\d+) of (?<last>-?\\d+))");

    Instant time();

    /** The node that wrote the line. */
    String node();

    int group();

    /**
     * The node has learned of a leader, which may be the node itself.
     *
     * @param applied the index of the last entry that the node had applied
     * @param last the index of the last entry in its log
     */
    record Elected(
            Instant time, String node, int group, String leader, long term, long applied, long last)
            implements LeaderEvent {
        /** A node that keeps up has far fewer entries left to apply. */
        private static final int REPLAY_ENTRIES_MIN = 100;

        public long backlog() {
            return last - applied;
        }

        public boolean replays() {
            return backlog() >= REPLAY_ENTRIES_MIN;
        }
    }

    /** The node leads, has applied its log, and serves calls. */
    record Ready(Instant time, String node, int group) implements LeaderEvent {}

    /** The node no longer leads. */
    record SteppedDown(Instant time, String node, int group) implements LeaderEvent {}

    /**
     * Reads a line of a node's log; empty if it is about something else.
     *
     * @param clockOffset how far the node's clock was ahead when it wrote the line
     */
    static Optional<LeaderEvent> parse(String node, String line, Duration clockOffset) {
        Matcher found = LINE.matcher(line);
        if (!found.matches()) {
            return Optional.empty();
        }
        Instant time = OffsetDateTime.parse(found.group("time")).toInstant().minus(clockOffset);
        int group = Integer.parseInt(found.group("group"));
        if (found.group("leader") != null) {
            return Optional.of(
                    new Elected(
                            time,
                            node,
                            group,
                            found.group("leader"),
                            Long.parseLong(found.group("term")),
                            Long.parseLong(found.group("applied")),
                            Long.parseLong(found.group("last"))));
        }
        return Optional.of(
                found.group("ready") != null
                        ? new Ready(time, node, group)
                        : new SteppedDown(time, node, group));
    }
}
