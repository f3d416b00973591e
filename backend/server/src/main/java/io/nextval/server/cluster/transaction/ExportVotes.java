package io.nextval.server.cluster.transaction;

import java.util.Collection;
import java.util.Collections;

/** Decides from the voters' digests whether an export may be installed. A pure function. */
final class ExportVotes {
    /** The vote of a node that is down, or whose replica is marked as differing. */
    static final String ABSTAINS = "none";

    enum Verdict {
        CONFIRMED,
        /** A majority of the voters, and at least two, agree on another digest. */
        OUTVOTED,
        OPEN
    }

    private ExportVotes() {}

    /**
     * A majority of the voters must have the digest.
     *
     * @param votes those received so far, including the coordinator's if it is a voter
     */
    static Verdict of(String digest, int voters, Collection<String> votes) {
        int majority = voters / 2 + 1;
        if (Collections.frequency(votes, digest) >= majority) {
            return Verdict.CONFIRMED;
        }
        for (String vote : votes) {
            if (!vote.equals(ABSTAINS)
                    && Collections.frequency(votes, vote) >= Math.max(2, majority)) {
                return Verdict.OUTVOTED;
            }
        }
        return Verdict.OPEN;
    }
}
