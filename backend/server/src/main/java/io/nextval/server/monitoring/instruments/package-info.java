/**
 * What operators see of a node beyond its answers: what it counts and times ({@code Meters}), lines
 * for calls that took long ({@code SlowCalls}), and the audit log, a line for each login, DDL
 * statement, grant and change of a user ({@code AuditLog}).
 *
 * <p>Whoever reaches the client port can be refused as often as he likes, so {@code RefusedLogins}
 * lets only a few lines a second through. No line of the audit log holds a password, a verifier, or
 * the text of a statement.
 */
@NullMarked
package io.nextval.server.monitoring.instruments;

import org.jspecify.annotations.NullMarked;
