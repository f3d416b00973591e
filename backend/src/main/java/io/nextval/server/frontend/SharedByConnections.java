package io.nextval.server.frontend;

import io.nextval.server.observe.Meters;
import io.nextval.server.observe.RefusedLogins;
import io.nextval.server.session.Authenticator;

/**
 * What all connections of a node share.
 *
 * @param statements memory for the statements that wait for their answers
 * @param tls true if a connection may have TLS, so that nothing is said before its first bytes
 */
record SharedByConnections(
        Authenticator authenticator,
        Admission admission,
        LargeFrames large,
        MemoryPool statements,
        UnreadReplies unread,
        RefusedLogins refused,
        Meters meters,
        boolean tls) {}
