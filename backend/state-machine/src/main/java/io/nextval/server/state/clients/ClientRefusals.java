package io.nextval.server.state.clients;

import io.nextval.server.state.value.Answer;
import io.nextval.server.state.value.Refusals;
import io.nextval.server.state.value.StateLimits;
import io.nextval.sql.error.SqlState;

/** The refusals for clients that exceed a capacity, or retry an acknowledged call. */
public final class ClientRefusals {
    public static final Answer ACKNOWLEDGED =
            Refusals.rejected(
                    SqlState.REQUEST_ALREADY_ACKNOWLEDGED,
                    "ticket already settled",
                    "",
                    "Use a new call number.");

    public static final Answer TOO_MANY_UNANSWERED =
            Refusals.rejected(
                    SqlState.PROGRAM_LIMIT,
                    "too many unsettled calls",
                    "A group keeps "
                            + StateLimits.ANSWERS_PER_CLIENT_MAX
                            + " answers of one client, and "
                            + StateLimits.ANSWER_BYTES_PER_CLIENT_MAX
                            + " bytes of them; all clients of a user have no more of the "
                            + StateLimits.ANSWER_BYTES_PER_GROUP_MAX
                            + " bytes for everybody's than are left.",
                    "Settle earlier calls by raising answeredBelow.");

    /** The refusal if the memory budget sets the group's limit. */
    static final Answer TOO_MANY_UNANSWERED_FOR_HEAP =
            Refusals.rejected(
                    SqlState.PROGRAM_LIMIT,
                    "too many unsettled calls",
                    "A group keeps "
                            + StateLimits.ANSWERS_PER_CLIENT_MAX
                            + " answers of one client, and "
                            + StateLimits.ANSWER_BYTES_PER_CLIENT_MAX
                            + " bytes of them; the smallest heap in the cluster limits the answers"
                            + " of all clients, and one user gets at most half of that.",
                    "Settle earlier calls by raising answeredBelow, or give every node a larger heap.");

    private ClientRefusals() {}

    static Answer tooManyClients(int limit) {
        return tooManyClients(
                "too many clients in this group: the limit is " + limit,
                limit < StateLimits.CLIENTS_PER_GROUP_MAX
                        ? "The smallest heap in the cluster sets this limit."
                        : "");
    }

    private static Answer tooManyClients(String message, String detail) {
        return Refusals.rejected(
                SqlState.TOO_MANY_CONNECTIONS,
                message,
                detail,
                "Idle clients are forgotten after "
                        + StateLimits.TICKET_RETENTION_MILLIS / 1000
                        + " s.");
    }

    static Answer tooManyClientsOfUser(int clients) {
        return tooManyClients(
                "too many clients of this user in this group",
                "They have "
                        + clients
                        + " places, and no more than that are left for everybody else.");
    }
}
