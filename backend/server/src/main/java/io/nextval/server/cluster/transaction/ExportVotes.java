package io.nextval.server.cluster.transaction;

import java.util.Collection;
import java.util.Collections;

/** Decides from the voters' digests whether an export may be installed. A pure function. */
final class ExportVotes {
    /** The vote of a node whose release hashes no exports. */
    static final String OLDER_RELEASE = "";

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
     * A majority of the voters must have the digest. During a rolling upgrade there may be no such
     * majority, so voters of an older release count once all votes are in and none objects.
     *
     * @param votes those received so far, including the coordinator's if it is a voter
     * @param expired whether the time for the missing votes is over
     */
    static Verdict of(String digest, int voters, Collection<String> votes, boolean expired) {
        int majority = voters / 2 + 1;
        int agreeing = Collections.frequency(votes, digest);
        if (agreeing >= majority) {
            return Verdict.CONFIRMED;
        }
        boolean objection = false;
        for (String vote : votes) {
            if (!vote.equals(digest) && !vote.equals(OLDER_RELEASE) && !vote.equals(ABSTAINS)) {
                if (Collections.frequency(votes, vote) >= Math.max(2, majority)) {
                    return Verdict.OUTVOTED;
                }
                objection = true;
            }
        }
        return !objection
                        && (expired || votes.size() == voters)
                        && agreeing + Collections.frequency(votes, OLDER_RELEASE) >= majority
                ? Verdict.CONFIRMED
                : Verdict.OPEN;
    }
}
