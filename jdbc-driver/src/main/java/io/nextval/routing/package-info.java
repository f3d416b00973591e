/**
 * The wrapping driver: {@code jdbc:nextval:postgresql://…} is a connection of the database's driver
 * whose statements about listed sequences go to a Nextval cluster instead.
 *
 * <p>In: a URL and its properties, by {@link io.nextval.routing.Routing}. Out: a connection whose
 * objects are proxies of the database's. Each text is looked at by {@code text}, which says what
 * becomes of it; the proxies of {@code handler} do that; {@code database} asks the database for
 * what no text says. A statement that names no listed sequence reaches the database unchanged.
 *
 * <p>What is dangerous: a call that is overlooked draws from a sequence of the database's own, and
 * two rows get one number. So what cannot be understood and may name a listed sequence is refused,
 * never passed on. An error of the cluster must not look like one of the database's connection, or
 * a pool throws that away: all of them go through {@link io.nextval.routing.RoutingErrors}. Nothing
 * that is shown or logged may hold the URL, which may hold a password.
 */
@NullMarked
package io.nextval.routing;

import org.jspecify.annotations.NullMarked;
