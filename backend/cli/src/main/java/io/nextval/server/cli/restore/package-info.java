/** {@code nextval restore}: decides where each sequence of a dump continues. */
@NullMarked
package io.nextval.server.cli.restore;

import org.jspecify.annotations.NullMarked;
