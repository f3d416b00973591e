package io.nextval.server.endpoint.postgres;

/** The phases in which the PostgreSQL port closes. Each is a user event for its connections. */
enum Shutdown {
    /** Logins fail with 57P03, and sessions continue. */
    REFUSE_LOGINS,

    /** A session ends with 57P01 as soon as it has sent ReadyForQuery. */
    END_IDLE_SESSIONS,

    /** Every session ends with 57P01, even during a statement. */
    END_ALL_SESSIONS
}
