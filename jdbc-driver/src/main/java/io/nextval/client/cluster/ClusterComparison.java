package io.nextval.client.cluster;

import io.nextval.client.ClientException;
import io.nextval.client.ClientLimits;
import io.nextval.client.Deadline;
import io.nextval.client.connection.Link;
import io.nextval.client.connection.Peer;

import java.io.IOException;

/**
 * Determines whether two clients in the JVM use the same cluster, by connecting both to one node.
 * Comparing addresses is not sufficient, because of NAT.
 */
final class ClusterComparison {
    private final Cluster one;
    private final Cluster other;
    private final Deadline deadline;

    /** Whether a connection attempt is still in progress. */
    private boolean undecided;

    private ClusterComparison(Cluster one, Cluster other, Deadline deadline) {
        this.one = one;
        this.other = other;
        this.deadline = deadline;
    }

    /**
     * Returns when both clients have connected to the same node, when neither can reach the other's
     * nodes, or on timeout.
     */
    static void run(Cluster one, Cluster other, Deadline deadline) {
        ClusterComparison comparison = new ClusterComparison(one, other, deadline);
        long end = System.nanoTime() + ClientLimits.COMPARISON_MILLIS * 1_000_000L;
        do {
            comparison.undecided = false;
            if (comparison.connect(one, other) || comparison.connect(other, one)) {
                return;
            }
        } while (comparison.undecided && !deadline.isOver() && end - System.nanoTime() > 0);
    }

    /** Connects {@code client} to the nodes that {@code connected} has a link to. */
    private boolean connect(Cluster client, Cluster connected) {
        for (Node there : connected.nodes()) {
            Node here = client.node(there.id());
            if (here != null && there.openLink() != null && areSameAt(here, there)) {
                return true;
            }
        }
        return false;
    }

    private boolean areSameAt(Node here, Node there) {
        try {
            Peer mine = here.link(deadline).peer();
            Peer theirs = there.link(deadline).peer();
            if (!areSame() && mine.incarnation().equals(theirs.incarnation())) {
                // The node presented a different key to each client; it may have renewed its
                // certificate.
                here.lookAgain(theirs);
                there.lookAgain(mine);
                Link unused = here.link(deadline);
                unused = there.link(deadline);
            }
        } catch (IOException | ClientException e) {
            undecided |= here.isConnecting() || there.isConnecting();
        }
        return areSame();
    }

    private boolean areSame() {
        return one.identity().isSameAs(other.identity());
    }
}
