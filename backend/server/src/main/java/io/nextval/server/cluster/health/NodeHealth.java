package io.nextval.server.cluster.health;

/**
 * The health of one node.
 *
 * @param heartbeat its latest one, even if it is silent now
 */
public record NodeHealth(Contact contact, Heartbeat heartbeat) {
    static final NodeHealth UNKNOWN = new NodeHealth(Contact.AWAITED, Heartbeat.NONE);

    /** Whether a node answers. */
    public enum Contact {
        /** This node has only just begun to ask. */
        AWAITED,
        RESPONSIVE,
        SILENT
    }

    public boolean responsive() {
        return contact == Contact.RESPONSIVE;
    }
}
