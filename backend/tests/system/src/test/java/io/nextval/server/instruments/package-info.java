/** Tests of what a node records. */
@NullMarked
package io.nextval.server.instruments;

import org.jspecify.annotations.NullMarked;
