package io.nextval.server.postgres;

import io.nextval.server.frontend.Admission;
import io.nextval.server.frontend.LargeFrames;
import io.nextval.server.frontend.MemoryPool;
import io.nextval.server.frontend.UnreadReplies;
import io.nextval.server.gateway.Gateway;
import io.nextval.server.observe.Meters;
import io.nextval.server.observe.RefusedLogins;
import io.nextval.server.session.Authenticator;
import io.nextval.server.tls.ServerTls;

/** What all connections of the port share. */
record SharedByPostgres(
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
        RunningConversations running) {}
