package io.nextval.wire;

/**
 * The client's next message of a login, in which it proves its identity. Answered by {@link
 * SaslFinal} or {@link Goodbye}.
 */
public record SaslResponse(String data) implements Frame {
    @Override
    public int type() {
        return FrameType.SASL_RESPONSE;
    }

    /** Omits the data, which would help to guess the password. */
    @Override
    public String toString() {
        return "SaslResponse[" + data.length() + " characters]";
    }
}
