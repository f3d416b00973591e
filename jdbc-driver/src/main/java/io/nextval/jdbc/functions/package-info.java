/**
 * The SQL operators, functions and casts, for the driver and the server alike. {@code Calculator}
 * evaluates the expressions of a compiled plan with the classes of the packages {@code value} and
 * {@code time}. Nothing here does I/O or reads a clock.
 */
@NullMarked
package io.nextval.jdbc.functions;

import org.jspecify.annotations.NullMarked;
