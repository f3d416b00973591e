/** Tests of {@code nextval recover}: its results on real directories, and its refusals. */
@NullMarked
package io.nextval.server.cli.recovery;

import org.jspecify.annotations.NullMarked;
