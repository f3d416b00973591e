/**
 * Gives an attribute its value when Hibernate asks a generator for one. Internal.
 *
 * <p>The annotation selects one {@link NumberMode}. A {@code UsedSequence} leads to the sequence
 * and to its reserve of ids.
 */
@NullMarked
package io.nextval.hibernate.generation;

import org.jspecify.annotations.NullMarked;
