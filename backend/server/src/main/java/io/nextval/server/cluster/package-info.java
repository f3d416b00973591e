/**
 * The cluster as one node sees it. {@code NodeGroups} goes from the locked data directory to
 * running groups: {@code ClusterBootstrap} creates them at the first start of a cluster, {@code
 * ClusterJoin} has a node come to one that is there. Then {@code MaintenanceLoop} keeps the groups
 * led and known, {@code Members} has the right nodes vote in them, {@code
 * TwoPhaseCommitCoordinator} takes statements about several groups to their end, and {@code
 * ClusterView} says where things are.
 *
 * <p>What {@code ClusterView} says may be old, and that is harmless, since groups refuse what is
 * not theirs.
 *
 * <p>The danger is a directory that lacks what its node had promised: votes and entries that others
 * count on. An empty one looks like that of a new node, so {@code BootstrapHandshake} asks every
 * peer before anything is created, and a node that joins has a name in Raft that nobody had before.
 * A copy looks like the original, so {@code StaleDataDirectoryGuard} asks the others what they know
 * of it.
 */
@NullMarked
package io.nextval.server.cluster;

import org.jspecify.annotations.NullMarked;
