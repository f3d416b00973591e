/**
 * Detects what Raft should make impossible: replicas that differ, and two leaders in one term. It
 * also finds groups that a node cannot reach, and nodes that answer at another's address. {@code
 * ConsistencyCheck} reports them, and marks a replica that a majority outvotes; {@code
 * docs/incidents/consistency.md} says what the operator does then.
 *
 * <p>{@code SequenceChecks} has a group check its sequences again when a snapshot shows new damage.
 */
@NullMarked
package io.nextval.server.cluster.consistency;

import org.jspecify.annotations.NullMarked;
