/** Tests {@code nextval attach} with real databases. */
@NullMarked
package io.nextval.server.cli.attach;

import org.jspecify.annotations.NullMarked;
