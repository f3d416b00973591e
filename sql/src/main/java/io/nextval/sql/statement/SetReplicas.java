package io.nextval.sql.statement;

/**
 * {@code ALTER CLUSTER SET REPLICAS n}: sets the replication factor.
 *
 * @param replicas the voters of a sequencer group, an odd number
 */
public record SetReplicas(int replicas) implements Statement {}
