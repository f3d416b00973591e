package io.nextval.server.endpoint.postgres;

import io.netty.buffer.ByteBuf;
import io.nextval.jdbc.rows.Session;
import io.nextval.server.config.ServerVersion;
import io.nextval.server.endpoint.postgres.protocol.BackendWriter;
import io.nextval.server.query.view.PgSettings;
import io.nextval.wire.program.SessionVariable;

import java.util.HashMap;
import java.util.Map;

/**
 * Sends ParameterStatus messages: all of them after login, and then each change. Used by one thread
 * at a time.
 */
final class ReportedParameters {
    static final String POSTGRES_VERSION = PgSettings.POSTGRES_MAJOR + ".0";

    private static final Map<String, SessionVariable> VARIABLES =
            Map.of(
                    "application_name", SessionVariable.APPLICATION_NAME,
                    "client_encoding", SessionVariable.CLIENT_ENCODING,
                    "DateStyle", SessionVariable.DATESTYLE,
                    "default_transaction_read_only", SessionVariable.DEFAULT_TRANSACTION_READ_ONLY,
                    "IntervalStyle", SessionVariable.INTERVALSTYLE,
                    "server_encoding", SessionVariable.SERVER_ENCODING,
                    "standard_conforming_strings", SessionVariable.STANDARD_CONFORMING_STRINGS,
                    "TimeZone", SessionVariable.TIMEZONE);

    private final Session session;
    private final Map<String, String> reported = new HashMap<>();
    private final Standby standby;
    private boolean reportedStandby;

    ReportedParameters(Session session, Standby standby) {
        this.session = session;
        this.standby = standby;
    }

    void all(ByteBuf out) {
        BackendWriter.parameterStatus(
                out,
                "server_version",
                POSTGRES_VERSION + " (Nextval " + ServerVersion.current() + ")");
        BackendWriter.parameterStatus(out, "integer_datetimes", "on");
        reportRole(out, standby.isOn());
        changes(out);
    }

    /** Reports that the node has become a standby, or has ceased to be one. */
    void role(ByteBuf out) {
        if (standby.isOn() != reportedStandby) {
            reportRole(out, !reportedStandby);
        }
    }

    private void reportRole(ByteBuf out, boolean isStandby) {
        reportedStandby = isStandby;
        BackendWriter.parameterStatus(out, "in_hot_standby", isStandby ? "on" : "off");
    }

    /** Reports client_encoding again after a SET, so that the client learns it is still UTF8. */
    void wasSet(String variable) {
        if (variable.equals("client_encoding")) {
            reported.remove(variable);
        }
    }

    void changes(ByteBuf out) {
        VARIABLES.forEach(
                (name, variable) -> {
                    String value = session.value(variable);
                    if (!value.equals(reported.put(name, value))) {
                        BackendWriter.parameterStatus(out, name, value);
                    }
                });
    }
}
