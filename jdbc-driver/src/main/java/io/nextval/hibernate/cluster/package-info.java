/**
 * The cluster of a session factory: its settings, the statements that are sent to it, and their
 * errors. Internal.
 *
 * <p>{@link NextvalCluster} sends the statements. {@link SequencePlaces} creates or validates the
 * sequences when a factory is built.
 */
@NullMarked
package io.nextval.hibernate.cluster;

import org.jspecify.annotations.NullMarked;
