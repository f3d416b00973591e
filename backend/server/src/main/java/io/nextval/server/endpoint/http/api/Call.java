package io.nextval.server.endpoint.http.api;

import io.nextval.server.endpoint.http.AuthorizedRequest;
import io.nextval.server.endpoint.http.HttpReply;

import org.jspecify.annotations.Nullable;

import java.sql.SQLException;
import java.sql.SQLWarning;
import java.util.List;

/** A validated request that calls a function of a sequence: its statement, and its reply's form. */
sealed interface Call permits DrawRequest, AccountRequest {
    /** The last segments of the paths of all calls. */
    List<String> PATHS =
            List.of(
                    DrawRequest.NEXT,
                    DrawRequest.NEXTCODE,
                    AccountRequest.SETTLE,
                    AccountRequest.VOID);

    /** Reads a request for one of the {@link #PATHS}. */
    static Call of(AuthorizedRequest request) throws SQLException {
        return switch (request.path().get(2)) {
            case AccountRequest.SETTLE, AccountRequest.VOID -> AccountRequest.of(request);
            default -> DrawRequest.of(request);
        };
    }

    String sql();

    /** The statement's text parameters, beginning with the sequence's name. */
    List<String> values();

    /** Its last parameter, which is the number of rows; null for one row. */
    default @Nullable Long count() {
        return null;
    }

    /** The reply for the values of the statement's only column. */
    HttpReply reply(List<?> column, @Nullable SQLWarning warning);
}
