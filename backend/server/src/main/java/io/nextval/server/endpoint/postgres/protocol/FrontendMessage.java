package io.nextval.server.endpoint.postgres.protocol;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Map;

/** A message from a client. Names and fields follow PostgreSQL's documentation. */
public sealed interface FrontendMessage {

    /** Requests TLS, before any other message. */
    record SslRequest() implements FrontendMessage {}

    /** Requests GSSAPI (Kerberos) encryption. */
    record GssencRequest() implements FrontendMessage {}

    /** Cancels the statement that another connection is running. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record CancelRequest(int processId, byte[] secret) implements FrontendMessage {}

    /** Begins a login; the version is {@code major << 16 | minor}. */
    record StartupMessage(int version, Map<String, String> parameters) implements FrontendMessage {}

    /** A step of the login; its format depends on the server's last authentication request. */
    @SuppressWarnings("ArrayRecordComponent")
    record PasswordMessage(byte[] data) implements FrontendMessage {}

    /** A simple query: one or more statements that are executed immediately. */
    record Query(String text) implements FrontendMessage {}

    /** Prepares a statement; a type is an oid, 0 for unknown. */
    @SuppressWarnings("ArrayRecordComponent")
    record Parse(String name, String text, int[] types) implements FrontendMessage {}

    /**
     * Gives a statement its parameters. A format is 0 for text and 1 for binary; there are none,
     * one for all or one for each.
     */
    @SuppressWarnings("ArrayRecordComponent")
    record Bind(
            String portal,
            String statement,
            short[] parameterFormats,
            List<byte @Nullable []> parameters,
            short[] resultFormats)
            implements FrontendMessage {}

    /** Requests the description of a statement ({@code S}) or portal ({@code P}). */
    record Describe(char kind, String name) implements FrontendMessage {}

    /** Runs a portal; 0 for all rows. */
    record Execute(String portal, int rowsMax) implements FrontendMessage {}

    /** Closes a statement ({@code S}) or portal ({@code P}). */
    record Close(char kind, String name) implements FrontendMessage {}

    /** Requests the pending output. */
    record Flush() implements FrontendMessage {}

    /** Ends a group of messages, and the skipping that follows an error. */
    record Sync() implements FrontendMessage {}

    /** Ends the session. */
    record Terminate() implements FrontendMessage {}

    /** COPY is not supported, so its data is discarded, as PostgreSQL does outside a COPY. */
    record CopyData() implements FrontendMessage {}

    /** Calls a function by its oid. */
    record FunctionCall() implements FrontendMessage {}

    /**
     * A message with a known type and length, whose body cannot be read. The connection stays open.
     */
    record Invalid(char type, String sqlState, String reason) implements FrontendMessage {}
}
