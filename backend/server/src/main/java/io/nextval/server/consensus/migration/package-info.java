/** Finds the Raft logs that an earlier release has stored in another place. */
@NullMarked
package io.nextval.server.consensus.migration;

import org.jspecify.annotations.NullMarked;
