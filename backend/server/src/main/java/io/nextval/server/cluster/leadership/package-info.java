/** Transfers leadership away from a node that stops or is partly partitioned. */
@NullMarked
package io.nextval.server.cluster.leadership;

import org.jspecify.annotations.NullMarked;
