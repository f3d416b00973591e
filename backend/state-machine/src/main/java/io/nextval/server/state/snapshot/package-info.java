/** The versions of the snapshot format, and what the codecs of all tables share. */
@NullMarked
package io.nextval.server.state.snapshot;

import org.jspecify.annotations.NullMarked;
