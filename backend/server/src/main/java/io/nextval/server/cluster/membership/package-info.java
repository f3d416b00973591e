/** Decides which nodes vote in which group, and carries out those changes. */
@NullMarked
package io.nextval.server.cluster.membership;

import org.jspecify.annotations.NullMarked;
