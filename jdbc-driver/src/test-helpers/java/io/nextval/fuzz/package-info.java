/** Seed inputs and checks that the fuzz tests of the driver and the server share. */
@NullMarked
package io.nextval.fuzz;

import org.jspecify.annotations.NullMarked;
