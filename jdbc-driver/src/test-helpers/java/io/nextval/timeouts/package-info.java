/** The one factor that scales the timeouts of all tests. */
@NullMarked
package io.nextval.timeouts;

import org.jspecify.annotations.NullMarked;
