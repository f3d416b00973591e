/** The connections between nodes: framing, calls and replies on the Raft port. */
@NullMarked
package io.nextval.server.consensus.transport;

import org.jspecify.annotations.NullMarked;
