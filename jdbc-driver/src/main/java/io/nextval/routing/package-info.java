/**
 * The wrapping driver. A URL such as {@code jdbc:nextval:postgresql://…} opens a connection with
 * the database's own driver, and routes statements about global sequences (those listed in {@code
 * nextval.sequences}) to a Nextval cluster.
 *
 * <p>{@link Routing} takes the URL and its properties and returns a proxy of the database
 * connection. The package {@code text} analyzes each statement and chooses a route, the proxies in
 * {@code handler} execute that route, and {@code database} queries the database for facts that the
 * statement does not show. A statement that names no global sequence reaches the database
 * unchanged.
 *
 * <p>Three rules must hold:
 *
 * <ul>
 *   <li>A statement that cannot be analyzed and may name a global sequence is rejected, never
 *       passed on. A missed call would draw from a local sequence, and two rows could get the same
 *       number.
 *   <li>Every error of the cluster goes through {@code RoutingErrors}. If it looked like a failure
 *       of the database connection, a pool would discard that connection.
 *   <li>No message or log line contains the URL, because the URL may contain a password.
 * </ul>
 */
@NullMarked
package io.nextval.routing;

import org.jspecify.annotations.NullMarked;
