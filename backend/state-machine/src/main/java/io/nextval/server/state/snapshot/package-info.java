/** The snapshot format of a group, with its reader and writer. */
@NullMarked
package io.nextval.server.state.snapshot;

import org.jspecify.annotations.NullMarked;
