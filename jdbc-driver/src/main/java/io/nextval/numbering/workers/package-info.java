/**
 * The threads that number and settle for one application. Internal.
 *
 * <p>{@link Workers} starts the numberer of each table. With Hibernate's {@code settle}, the
 * transaction draws, and a {@link Settler} settles.
 */
@NullMarked
package io.nextval.numbering.workers;

import org.jspecify.annotations.NullMarked;
