/**
 * Decides what a node does next in the groups that it leads. {@code ClusterPlanner} is a pure
 * function of the catalog, the cluster's health, the history of earlier actions and the time; start
 * there.
 *
 * <p>Every node plans for itself, and only a group's leader acts on that group. All durable state
 * is in the Raft logs, so a node may fail at any point, and the next leader derives the same next
 * step. Nothing here reads a clock, starts a thread or does I/O, so a simulation can run it.
 */
@NullMarked
package io.nextval.server.cluster.planner;

import org.jspecify.annotations.NullMarked;
