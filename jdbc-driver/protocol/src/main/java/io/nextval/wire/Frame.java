package io.nextval.wire;

/**
 * One message of the protocol, in either direction. Encoded and decoded by {@code FrameCodec}; the
 * bytes of each are described in docs/internals/protocol.md.
 */
public sealed interface Frame
        permits Hello,
                Register,
                Next,
                NextByName,
                Execute,
                GetTopology,
                Ping,
                SetValue,
                Compile,
                SaslInitial,
                SaslResponse,
                Reserve,
                NumberFor,
                InOrder,
                Welcome,
                Registered,
                Granted,
                Result,
                Topology,
                Pong,
                Redirect,
                Failure,
                Program,
                Authenticate,
                SaslContinue,
                SaslFinal,
                Reserved,
                Forwarding,
                Refused,
                Goodbye {
    /** The frame's type byte, one of {@link FrameType}. */
    int type();
}
