/**
 * Nextval in Hibernate 6.6, 7 and 8.
 *
 * <p>In: {@link io.nextval.hibernate.NextvalSequence} on an attribute, and a cluster's URL in the
 * persistence properties. Out: numbers of the cluster's sequence, wherever the entity is stored.
 * When the entity's own connection is one to a cluster, {@link io.nextval.hibernate.NextvalDialect}
 * is found by itself.
 *
 * <p>The way of an id: Hibernate asks {@code NextvalSequenceGenerator}, whose {@code
 * AttributeNumbers} keep a {@code Block} of values for each tenant; an empty block is filled by
 * {@code NextvalCluster}, over a connection of its own.
 *
 * <p>What is dangerous: this is compiled against the oldest of these versions, and only what all of
 * them have may be called; the tests of {@code jdbc-driver/tests/hibernate} run the same jar with
 * each. An id is drawn while the entity's connection is held, so that drawing must never wait for a
 * pool that others drain. Hibernate loads the services of this package in every application that
 * has the driver, also where no entity uses it: they must do nothing there.
 */
@NullMarked
package io.nextval.hibernate;

import org.jspecify.annotations.NullMarked;
