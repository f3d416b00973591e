package io.nextval.server.query.function;

import io.nextval.jdbc.functions.value.ValueFunctions;

import org.jspecify.annotations.Nullable;

import java.util.Set;

/**
 * Functions of PostgreSQL that answer the same whatever they are asked: sequences have no files,
 * and there are no other tablespaces, types and functions than those of {@code pg_catalog}.
 */
final class FixedAnswers {
    static final Set<String> SIZES =
            Set.of("pg_relation_size", "pg_table_size", "pg_total_relation_size");
    static final Set<String> VISIBLE = Set.of("pg_function_is_visible", "pg_type_is_visible");
    static final Set<String> NULL_TEXTS =
            Set.of(
                    "pg_get_function_arguments",
                    "pg_get_function_result",
                    "pg_tablespace_location",
                    "shobj_description");

    /** False: every node serves. */
    static final String STANDBY = "pg_is_in_recovery";

    private FixedAnswers() {}

    /** Returns a function by its lower-case name, or null if there is none. */
    static ValueFunctions.@Nullable Body find(String name) {
        if (SIZES.contains(name)) {
            return arguments -> 0L;
        } else if (VISIBLE.contains(name)) {
            return arguments -> true;
        }
        return NULL_TEXTS.contains(name) ? arguments -> null : null;
    }
}
