package io.nextval.server.endpoint.postgres;

import io.nextval.server.endpoint.gateway.Gateway;
import io.nextval.server.endpoint.listener.Admission;
import io.nextval.server.endpoint.listener.LargeFrames;
import io.nextval.server.endpoint.listener.MemoryPool;
import io.nextval.server.endpoint.listener.UnreadReplies;
import io.nextval.server.instruments.Meters;
import io.nextval.server.instruments.RefusedLogins;
import io.nextval.server.security.auth.Authenticator;
import io.nextval.server.security.tls.ServerTls;

import java.util.concurrent.atomic.AtomicBoolean;

/** The state that all connections of the PostgreSQL port share. Thread-safe. */
record PortContext(
        Authenticator authenticator,
        Gateway gateway,
        ServerTls tls,
        Meters meters,
        Admission admission,
        LargeFrames large,
        MemoryPool messages,
        MemoryPool sessions,
        MemoryPool results,
        UnreadReplies unread,
        RefusedLogins refused,
        RunningConversations running,
        Standby standby,
        AtomicBoolean stopping) {}
