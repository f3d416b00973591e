/**
 * Keeps Hibernate's own sequence generators from using an optimizer that would repeat ids.
 * Internal.
 *
 * <p>{@link OptimizerChecks} gives each generator a guard, which asks the cluster before the first
 * id.
 */
@NullMarked
package io.nextval.hibernate.optimizers;

import org.jspecify.annotations.NullMarked;
