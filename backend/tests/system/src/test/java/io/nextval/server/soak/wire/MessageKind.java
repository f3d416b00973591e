package io.nextval.server.soak.wire;

/** The messages at which a fault can start. An entry counts once, on the first open link. */
public enum MessageKind {
    /** Not a pre-vote. */
    VOTE_REQUEST,
    /** A reply that grants a real vote. */
    VOTE,
    /** A configuration entry that adds or removes a learner. */
    LEARNER_ENTRY,
    /** A configuration entry that changes the voters. */
    VOTER_ENTRY,
    FIRST_ENTRY_OF_TERM,
    SNAPSHOT_CHUNK,
    LEADERSHIP_TRANSFER,
    /** A leader asks a voter to confirm its term, before it issues values from a block. */
    TERM_CHECK,
    /** A reply that confirms the term. */
    TERM_CONFIRMATION
}
