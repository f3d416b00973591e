/** Tests of {@code nextval recover}: what it makes of real directories, and which it refuses. */
@NullMarked
package io.nextval.server.cli.recovery;

import org.jspecify.annotations.NullMarked;
