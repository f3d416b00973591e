/** Tests of {@code nextval dump}, and of what loads it. */
@NullMarked
package io.nextval.server.cli.backup;

import org.jspecify.annotations.NullMarked;
