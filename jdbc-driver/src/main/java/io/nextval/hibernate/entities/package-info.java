/**
 * Keeps the numbers in an entity's attributes intact while Hibernate merges and writes the entity.
 * Internal.
 *
 * <p>{@code NumberedEntity} has the rules, and {@link NumberListeners} applies them.
 */
@NullMarked
package io.nextval.hibernate.entities;

import org.jspecify.annotations.NullMarked;
