package io.nextval.server.state.view;

import io.nextval.server.command.NodeRecord;

/**
 * A node of the cluster, as the catalog knows it.
 *
 * @param joined whether it came to a cluster that was there; else it was one of its first nodes
 * @param zone what it shares a fate with, such as a rack or a data center; empty if it did not say
 * @param leaving whether it is being removed
 * @param starts the greatest number of starts that it told of, 0 before the first
 */
public record KnownNode(
        NodeRecord record, boolean joined, String zone, boolean leaving, long starts) {

    public KnownNode at(NodeRecord addresses) {
        return new KnownNode(addresses, joined, zone, leaving, starts);
    }

    public KnownNode in(String otherZone) {
        return new KnownNode(record, joined, otherZone, leaving, starts);
    }

    public KnownNode left() {
        return new KnownNode(record, joined, zone, true, starts);
    }

    public KnownNode started(long times) {
        return new KnownNode(record, joined, zone, leaving, times);
    }
}
