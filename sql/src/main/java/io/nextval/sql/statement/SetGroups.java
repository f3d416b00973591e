package io.nextval.sql.statement;

import org.jspecify.annotations.Nullable;

/**
 * {@code ALTER CLUSTER SET GROUPS n | DEFAULT}: how many sequencer groups share the slots.
 *
 * @param groups as written, so the server checks its range; null for DEFAULT
 */
public record SetGroups(@Nullable Long groups) implements Statement {}
