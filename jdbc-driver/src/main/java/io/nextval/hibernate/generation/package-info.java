/**
 * Gives an attribute its value when Hibernate asks a generator for one. Internal.
 *
 * <p>The annotation selects one {@link NumberMode}. A {@code Block} holds the values that are drawn
 * but not yet assigned.
 */
@NullMarked
package io.nextval.hibernate.generation;

import org.jspecify.annotations.NullMarked;
