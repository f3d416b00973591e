package io.nextval.server.consensus.proposal;

/**
 * A group did not answer in time: it has no leader with a quorum, or this node cannot reach the
 * leader. The request may still be executed.
 */
public final class GroupUnavailableException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public GroupUnavailableException(int group, String problem) {
        super("group " + group + " " + problem);
    }
}
