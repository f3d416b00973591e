package io.nextval.server.cluster.planner;

import org.jspecify.annotations.Nullable;

import java.util.Locale;

/**
 * Something that a node should do in a group: either due, or blocked.
 *
 * @param text what to do, as in {@code transfer leadership to n2}
 * @param reason why it is needed
 * @param obstacle what it waits for; empty if it is due
 * @param step null if it is blocked, or if the transaction coordinator is carrying it out
 */
public record Action(
        int group, Kind kind, String text, String reason, String obstacle, @Nullable Step step) {
    /** What an action is about. */
    public enum Kind {
        BOOTSTRAP,
        UPGRADE,
        LEADERSHIP,
        MEMBERSHIP,
        GROUPS,
        SLOTS;

        /** The name in views and JSON. */
        public String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    static Action due(int group, Kind kind, String text, String reason, Step step) {
        return new Action(group, kind, text, reason, "", step);
    }

    static Action blocked(int group, Kind kind, String text, String reason, String obstacle) {
        return new Action(group, kind, text, reason, obstacle, null);
    }

    /** This action, blocked by the obstacle unless that is empty. */
    Action unless(String found) {
        return found.isEmpty() ? this : blocked(group, kind, text, reason, found);
    }
}
