package io.nextval.client.calls;

import org.jspecify.annotations.Nullable;

import java.sql.SQLException;
import java.util.List;

/** What the driver's prepared statement unwraps to, for callers below the JDBC layer. */
public interface KeyedStatement {
    /**
     * Executes a draw with an idempotency key for each list of texts, in one round trip. Unlike a
     * JDBC batch, it gives each call its own error and notices. The list ends early if the
     * remaining calls were not sent.
     */
    List<KeyOutcome> drawEach(List<List<@Nullable Object>> parameters) throws SQLException;
}
