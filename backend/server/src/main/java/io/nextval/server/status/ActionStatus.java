package io.nextval.server.status;

import io.nextval.server.cluster.planner.Action;

/**
 * An {@link Action} as a node reports it. The texts may contain any character.
 *
 * @param node the node that has planned it
 * @param kind the label of an {@link Action.Kind}; a later version may report other labels
 * @param text what to do
 * @param reason why it is needed
 * @param obstacle what blocks it; empty if it is due or running
 */
public record ActionStatus(
        int group, String node, String kind, String text, String reason, String obstacle) {

    static ActionStatus of(String node, Action action) {
        return new ActionStatus(
                action.group(),
                node,
                action.kind().label(),
                action.text(),
                action.reason(),
                action.obstacle());
    }

    public boolean blocked() {
        return !obstacle.isEmpty();
    }

    /** The state in views and JSON. */
    public String state() {
        return blocked() ? "blocked" : "due";
    }
}
