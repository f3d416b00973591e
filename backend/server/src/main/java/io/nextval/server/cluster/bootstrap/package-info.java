/**
 * Bootstraps a cluster, joins one, and verifies that a restarting node's data is current. {@code
 * ClusterBootstrap} and {@code ClusterJoin} establish the node's identity. {@code NodeRegistration}
 * then records the node in the catalog, and the planner's {@code BootstrapRules} give a new cluster
 * its version and its slot map. {@code ControlRequestHandler} answers the requests of peers that do
 * the same.
 *
 * <p>The danger is a data directory that lacks votes or entries which its node has acknowledged and
 * on which other nodes rely. An empty directory looks like that of a new node, so {@code
 * BootstrapHandshake} asks every peer before it creates anything, and a joining node gets a Raft
 * peer id that was never used before. A copy looks like the original, so {@code
 * StaleDataDirectoryGuard} asks the peers what they know about the node.
 */
@NullMarked
package io.nextval.server.cluster.bootstrap;

import org.jspecify.annotations.NullMarked;
