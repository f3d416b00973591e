package io.nextval.server.endpoint.postgres;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Map;

/** What a client sends; names and parts as in PostgreSQL's documentation. */
sealed interface FrontendMessage {

    /** Asks for TLS, before anything else is said. */
    record SslRequest() implements FrontendMessage {}

    /** Asks for encryption by Kerberos. */
    record GssencRequest() implements FrontendMessage {}

    /** Ends the statement that another connection runs. */
    @SuppressWarnings("ArrayRecordComponent") // nobody compares messages
    record CancelRequest(int processId, byte[] secret) implements FrontendMessage {}

    /** Who wants to log in; the version is {@code major << 16 | minor}. */
    record StartupMessage(int version, Map<String, String> parameters) implements FrontendMessage {}

    /** A step of the login: its bytes mean what the server has just asked for. */
    @SuppressWarnings("ArrayRecordComponent")
    record PasswordMessage(byte[] data) implements FrontendMessage {}

    /** Statements as one text, which are answered at once. */
    record Query(String text) implements FrontendMessage {}

    /** Names a statement; a type is an oid, 0 for unknown. */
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

    /** Asks what comes of a statement ({@code S}) or portal ({@code P}). */
    record Describe(char kind, String name) implements FrontendMessage {}

    /** Runs a portal; 0 for all rows. */
    record Execute(String portal, int rowsMax) implements FrontendMessage {}

    /** Forgets a statement ({@code S}) or portal ({@code P}). */
    record Close(char kind, String name) implements FrontendMessage {}

    /** Wants the answers so far. */
    record Flush() implements FrontendMessage {}

    /** Ends a group of messages, and what an error has had skipped. */
    record Sync() implements FrontendMessage {}

    /** The client leaves. */
    record Terminate() implements FrontendMessage {}

    /** Rows for COPY, of which there is none: thrown away, as PostgreSQL does. */
    record CopyData() implements FrontendMessage {}

    /** Calls a function by its oid. */
    record FunctionCall() implements FrontendMessage {}

    /**
     * A message with a known type and length, whose body cannot be read. The connection goes on.
     */
    record Invalid(char type, String sqlState, String reason) implements FrontendMessage {}
}
