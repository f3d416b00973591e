/** Tests {@code nextval number} with real databases. */
@NullMarked
package io.nextval.server.cli.number;

import org.jspecify.annotations.NullMarked;
