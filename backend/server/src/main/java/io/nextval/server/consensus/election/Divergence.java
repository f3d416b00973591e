package io.nextval.server.consensus.election;

import org.apache.ratis.server.RaftServer;

/**
 * Implemented by a state machine that can learn that it differs from an agreeing majority of the
 * voters. Such a replica serves no call, sends no snapshot, and avoids the leadership: see {@code
 * DivergedReplicas}.
 */
public interface Divergence {
    /** Thread-safe; never blocks. */
    boolean diverges();

    /** Whether this replica is known to differ. */
    static boolean of(RaftServer.Division member) {
        return member.getStateMachine() instanceof Divergence state && state.diverges();
    }
}
