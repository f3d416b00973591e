package io.nextval.server.command;

import java.util.List;
import java.util.stream.Stream;

/**
 * A set of commands that one version introduced. A node stops at a log entry that it cannot read,
 * so a leader proposes the first command of a feature only after the replicas have confirmed
 * support.
 */
public enum Feature {
    /** What every released version reads. */
    BASE(""),
    /** Commands of the wrapping driver, on behalf of a database. */
    DATABASES("reads databases?"),
    /** Membership changes, and recording the positions of dropped sequences. */
    MEMBERS("reads members?"),
    /** Idempotency keys, accounts, and their sequence options. */
    KEYS("reads keys?"),
    /** Creating several sequences in one transaction. */
    CREATIONS("reads creations?"),
    /** An explicit {@code SET REPLICAS 3}, which differs from the default. */
    REPLICAS("reads replicas?"),
    /** Memory budgets. */
    BUDGETS("reads budgets?"),
    /** Log entries with the wall-clock time, and the commands of snapshot versions 9 and 10. */
    STAMPS("reads stamps?"),

    /** {@link CheckSequencesCommand} with snapshot version 11, and the option LOADING. */
    INVARIANTS("reads invariants?");

    /** The features that a leader must ask about: all but {@link #BASE}. */
    public static final List<Feature> NEGOTIATED =
            Stream.of(values()).filter(feature -> feature != BASE).toList();

    private final String question;

    Feature(String question) {
        this.question = question;
    }

    /**
     * What a leader sends to ask a node for its support. It is not a valid node id: an older node
     * takes it for one, and so does not answer yes.
     */
    public String question() {
        return question;
    }
}
