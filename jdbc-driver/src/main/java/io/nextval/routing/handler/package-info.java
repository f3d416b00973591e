/**
 * The JDBC objects that the wrapping driver returns to the application: proxies of the database
 * driver's objects.
 *
 * <p>{@link ConnectionHandler#proxy} combines an open database connection with a {@link
 * ClusterSession}, which connects to the cluster on first use. All other proxies come from that
 * connection. Each handler implements the methods that involve the cluster. It delegates the others
 * to the database's object and passes on their errors unchanged.
 *
 * <p>These rules must hold:
 *
 * <ul>
 *   <li>A number is consumed when it is drawn, so a batch draws its numbers only when it is
 *       executed.
 *   <li>If a statement may give one number to several rows, {@code RowGuard} counts the rows and
 *       rolls the statement back within the application's transaction.
 *   <li>Another thread may cancel or close at any time, while either the database or the cluster is
 *       working.
 *   <li>Methods that return a parent object (a result's statement, a statement's connection) return
 *       the proxy. Otherwise the application would bypass the wrapping driver without noticing.
 * </ul>
 */
@NullMarked
package io.nextval.routing.handler;

import org.jspecify.annotations.NullMarked;
