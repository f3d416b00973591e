package io.nextval.server.endpoint.binary;

import io.nextval.server.endpoint.listener.Admission;
import io.nextval.server.endpoint.listener.LargeFrames;
import io.nextval.server.endpoint.listener.MemoryPool;
import io.nextval.server.endpoint.listener.UnreadReplies;
import io.nextval.server.instruments.Meters;
import io.nextval.server.instruments.RefusedLogins;
import io.nextval.server.security.auth.Authenticator;

/**
 * The state that all connections of the client port share. Thread-safe.
 *
 * @param statements the memory pool for statements in progress
 * @param tls true if a connection may use TLS, in which case the server must not write before the
 *     client's first bytes
 */
record ListenerContext(
        Authenticator authenticator,
        Admission admission,
        LargeFrames large,
        MemoryPool statements,
        UnreadReplies unread,
        RefusedLogins refused,
        Meters meters,
        Forwarder forwarder,
        boolean tls) {}
