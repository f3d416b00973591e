/** Measures what each test class costs, for the table that CI prints. */
@NullMarked
package io.nextval.costs;

import org.jspecify.annotations.NullMarked;
