/** The data directory of a node: its lock, identity and permissions. */
@NullMarked
package io.nextval.server.cluster.directory;

import org.jspecify.annotations.NullMarked;
