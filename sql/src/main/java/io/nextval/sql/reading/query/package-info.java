/**
 * Reads queries with the generated Calcite grammar. {@code SelectReader} and the readers of single
 * calls convert those that do not need the query engine, and {@code QueryTree} prepares the others
 * for the engine.
 *
 * <p>Calcite's tree can be far larger than the input, so {@code TreeSize} measures each tree before
 * other code traverses it. Calcite also throws unchecked exceptions, which the Parser catches.
 */
@NullMarked
package io.nextval.sql.reading.query;

import org.jspecify.annotations.NullMarked;
