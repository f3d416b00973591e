/** Turns each kind of SQL statement into a compiled plan, a log command or a query. */
@NullMarked
package io.nextval.server.execution.statements;

import org.jspecify.annotations.NullMarked;
