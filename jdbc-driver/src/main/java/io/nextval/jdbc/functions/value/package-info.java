/**
 * Strings, numbers and booleans: comparison, casts, arithmetic and formatting, by PostgreSQL's
 * rules. The driver and the server's query engine both use these classes, so a function has one
 * implementation. A value is null, a Long, BigDecimal, Double, String or Boolean, or a value of the
 * package {@code time}. Arrays are represented as strings.
 *
 * <p>Errors are thrown as {@code ValueException}. Use {@code Arithmetic} and {@code Texts} instead
 * of Java's operators and String methods: they detect overflow, and they count characters, not
 * UTF-16 units.
 */
@NullMarked
package io.nextval.jdbc.functions.value;

import org.jspecify.annotations.NullMarked;
