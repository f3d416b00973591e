/**
 * Runs the control plane of a node: it observes, plans and executes.
 *
 * <p>{@code Controller} and {@code ActionExecutor} reach Raft and time only through {@code
 * LocalGroups} and {@code Loop}, so the simulation runs them unchanged. {@code ControlPlane} gives
 * them a thread and a clock, {@code RaftGroups} the real groups, and {@code HeartbeatExchange} the
 * heartbeats of the peers.
 */
@NullMarked
package io.nextval.server.cluster.control;

import org.jspecify.annotations.NullMarked;
