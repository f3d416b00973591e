package io.nextval.server.consensus.transport;

import org.jspecify.annotations.Nullable;

/** The type of a request between nodes. The numbers are part of the protocol, and never reused. */
public enum PeerCall {
    APPEND_ENTRIES(1),
    REQUEST_VOTE(2),
    INSTALL_SNAPSHOT(3),
    START_LEADER_ELECTION(4),
    CLIENT_REQUEST(5),
    GROUP_LIST(6),
    PEER_LIST(7),
    QUESTION(8),

    /** Sent only once all nodes have the cluster version for leader blocks. */
    TERM_CHECK(9);

    /** The bit that a reply adds to the number of its request type. */
    public static final int REPLY = 0x80;

    /** The type of a reply that carries an error message as text. */
    static final int ERROR = 0xFF;

    public final int number;

    PeerCall(int number) {
        this.number = number;
    }

    /** Whether the request names its receiver, and the reply its sender. */
    boolean isAddressed() {
        return this != PEER_LIST && this != QUESTION;
    }

    public static @Nullable PeerCall of(int number) {
        return number >= 1 && number <= values().length ? values()[number - 1] : null;
    }
}
