package io.nextval.server.endpoint.binary;

import io.nextval.server.endpoint.listener.Admission;
import io.nextval.server.endpoint.listener.LargeFrames;
import io.nextval.server.endpoint.listener.MemoryPool;
import io.nextval.server.endpoint.listener.UnreadReplies;
import io.nextval.server.monitoring.instruments.Meters;
import io.nextval.server.monitoring.instruments.RefusedLogins;
import io.nextval.server.security.auth.Authenticator;

/**
 * What all connections of a node share.
 *
 * @param statements memory for the statements that wait for their answers
 * @param tls true if a connection may have TLS, so that nothing is said before its first bytes
 */
record ListenerContext(
        Authenticator authenticator,
        Admission admission,
        LargeFrames large,
        MemoryPool statements,
        UnreadReplies unread,
        RefusedLogins refused,
        Meters meters,
        boolean tls) {}
