/**
 * The SELECT statements that call sequence functions, such as {@code nextval}, {@code number_for}
 * and {@code settle}. {@code SelectPlanner} compiles a statement for the driver, and the other
 * classes handle the functions that need the server.
 */
@NullMarked
package io.nextval.server.execution.statements.select;

import org.jspecify.annotations.NullMarked;
