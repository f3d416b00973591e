package io.nextval.wire;

/** Why a request was not executed. Encoded by position: new reasons are added at the end. */
public enum RedirectReason {
    /** Another node leads the group. */
    NOT_LEADER,
    /** The slot belongs to another group: ask for the topology. */
    MOVED,
    /** The client session has expired: register a new one and retry with a new request id. */
    EXPIRED,
    /** This node cannot serve the request yet: try again shortly. */
    NOT_READY
}
