/**
 * Records what a node does: counters and histograms ({@code Meters}), the log of slow calls ({@code
 * SlowCalls}), recent events ({@code Events}), and the audit log of logins, DDL statements, grants
 * and changes to users ({@code AuditLog}).
 *
 * <p>Anyone who reaches a port can fail to log in at any rate, so {@code RefusedLogins} allows only
 * a few audit lines per second. The audit log never contains a password, a verifier or the text of
 * a statement.
 */
@NullMarked
package io.nextval.server.instruments;

import org.jspecify.annotations.NullMarked;
