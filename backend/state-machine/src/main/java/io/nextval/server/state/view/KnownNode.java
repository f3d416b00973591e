package io.nextval.server.state.view;

import io.nextval.server.command.value.NodeRecord;

/**
 * A node of the cluster, as the catalog knows it.
 *
 * @param joined whether it joined an existing cluster; false for the nodes of the bootstrap
 * @param zone its failure domain, such as a rack or a data center; empty if it reported none
 * @param leaving whether it is being removed
 * @param starts the highest start count that it has reported; 0 before the first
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
