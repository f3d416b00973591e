package io.nextval.server.endpoint.postgres;

import org.jspecify.annotations.Nullable;

import java.util.List;

/** PREPARE, EXECUTE or DEALLOCATE: SQL about the prepared statements of a connection. Immutable. */
sealed interface PreparedCommand {
    /**
     * {@code PREPARE name [(type, …)] AS query}.
     *
     * @param types the oids of the declared parameter types
     */
    record Prepare(String name, List<Integer> types, SqlText query) implements PreparedCommand {}

    /** {@code EXECUTE name [(argument, …)]}. */
    record Execute(String name, List<Argument> arguments) implements PreparedCommand {}

    /**
     * An argument of EXECUTE.
     *
     * @param literal its text if it is a plain literal, so that no query has to compute it
     * @param type the oid that the literal is cast to, 0 for none
     */
    record Argument(String sql, @Nullable String literal, int type) {}

    /**
     * {@code DEALLOCATE [PREPARE] name | ALL}.
     *
     * @param name null for all
     */
    record Deallocate(@Nullable String name) implements PreparedCommand {}
}
