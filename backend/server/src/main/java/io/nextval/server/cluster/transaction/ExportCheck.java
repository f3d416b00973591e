package io.nextval.server.cluster.transaction;

import io.nextval.server.consensus.proposal.GroupUnavailableException;

/** Compares the coordinator's export with the other replicas of its group. */
public interface ExportCheck {
    /**
     * Blocks until the group has confirmed the export, for a few seconds at most.
     *
     * @param entry the number of entries that the exported state had applied
     * @throws GroupUnavailableException if the group has not confirmed it
     */
    void confirm(int group, long entry, String digest);
}
