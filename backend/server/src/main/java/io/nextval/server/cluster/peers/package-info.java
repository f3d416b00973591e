/** The exchange of status between nodes, outside the Raft log. */
@NullMarked
package io.nextval.server.cluster.peers;

import org.jspecify.annotations.NullMarked;
