/**
 * Makes the groups follow the nodes: adds sequencer groups and spreads the slots over them.
 *
 * <p>The catalog records how many groups should own slots, and each added group with its first
 * voters. Every node creates the groups that its replica of the catalog lists. The catalog's leader
 * derives the next move from the slot map alone, so a node may fail at any point. {@link
 * io.nextval.server.state.TransferProtocol} explains why a move keeps the guarantees.
 */
@NullMarked
package io.nextval.server.cluster.groups;

import org.jspecify.annotations.NullMarked;
