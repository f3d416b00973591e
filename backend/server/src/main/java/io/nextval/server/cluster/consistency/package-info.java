/**
 * Detects what Raft should make impossible: replicas that differ, and two leaders in one term. It
 * also finds groups that a node cannot reach, and nodes that answer at another's address. It only
 * reports; {@code docs/operating.md} says what the operator does then.
 */
@NullMarked
package io.nextval.server.cluster.consistency;

import org.jspecify.annotations.NullMarked;
