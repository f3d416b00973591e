/** Fast failover: detects a lost leader and decides which voter campaigns. */
@NullMarked
package io.nextval.server.consensus.election;

import org.jspecify.annotations.NullMarked;
