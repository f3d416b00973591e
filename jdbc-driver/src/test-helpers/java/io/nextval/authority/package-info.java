/** A certificate authority for the tests of the driver and the server. */
@NullMarked
package io.nextval.authority;

import org.jspecify.annotations.NullMarked;
