/**
 * Nextval support for Hibernate 6.6, 7 and 8.
 *
 * <p>Annotate an attribute with {@link NextvalSequence} and set the cluster's URL in the
 * persistence properties. The attribute then gets its values from a sequence of the cluster,
 * whichever database stores the entity. If Hibernate itself connects to a cluster, it detects
 * {@link NextvalDialect} automatically.
 *
 * <p>Hibernate requests each id from {@link NextvalSequenceGenerator}. The generator takes it from
 * the JVM's reserve for that sequence, which the driver refills in the background.
 *
 * <p>The packages below this one are internal. {@code mapping} reads the annotation, {@code
 * cluster} sends the statements, and {@code generation} gives an attribute its value. {@code
 * documents} serves {@code settle}, {@code aftercommit} serves {@code afterCommit}, and {@code
 * entities} protects the numbers that entities have. {@code optimizers} checks Hibernate's own
 * generators, which reach a cluster through the wrapping driver or a direct connection.
 *
 * <p>The implementation observes three constraints:
 *
 * <ul>
 *   <li>It is compiled against the oldest supported Hibernate version and calls only API that all
 *       supported versions have. The tests in {@code jdbc-driver/tests/hibernate} run the same jar
 *       with each version.
 *   <li>An id is drawn while the entity's connection is held, so drawing never waits for a pool
 *       that other threads can exhaust.
 *   <li>Hibernate loads the services of this package in every application that has the driver on
 *       its class path. They change nothing unless an entity uses the annotation, or a sequence
 *       generator may draw from a cluster. With a version that they cannot link with, they do
 *       nothing.
 * </ul>
 */
@NullMarked
package io.nextval.hibernate;

import org.jspecify.annotations.NullMarked;
