/**
 * What a wrapping URL says, and the wrapping driver's errors.
 *
 * <p>{@link RoutingUrl} names the database and the cluster, and {@link ListedNames} has the names
 * of the global sequences.
 */
@NullMarked
package io.nextval.routing.url;

import org.jspecify.annotations.NullMarked;
