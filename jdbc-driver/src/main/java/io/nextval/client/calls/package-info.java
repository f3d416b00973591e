/**
 * The client of one cluster, and the calls that it offers: statements, draws with a key, and
 * lookups.
 *
 * <p>{@link Clients#lease} returns the {@link Client} that all connections of the JVM to one
 * cluster share. A {@link PreparedProgram} is a compiled statement, and a {@link KeyCall} executes
 * one with an idempotency key.
 */
@NullMarked
package io.nextval.client.calls;

import org.jspecify.annotations.NullMarked;
