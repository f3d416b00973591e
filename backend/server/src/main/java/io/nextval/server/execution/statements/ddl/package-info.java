/**
 * The statements that change definitions: those of sequences, schemas, users, privileges and the
 * cluster. Each becomes a log command or a transaction across groups, and {@code StatementAudit}
 * logs its outcome.
 */
@NullMarked
package io.nextval.server.execution.statements.ddl;

import org.jspecify.annotations.NullMarked;
