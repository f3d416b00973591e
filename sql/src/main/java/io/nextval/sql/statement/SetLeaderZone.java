package io.nextval.sql.statement;

import org.jspecify.annotations.Nullable;

/**
 * {@code ALTER CLUSTER SET LEADER ZONE 'zone' | DEFAULT}: the zone whose nodes should lead.
 *
 * @param zone null for DEFAULT, which lets every node lead
 */
public record SetLeaderZone(@Nullable String zone) implements Statement {}
