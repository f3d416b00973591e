/**
 * What all nodes do right now, gathered on one of them. {@code ActivityRecorder} reads the node's
 * own {@code Meters} once a second, {@code LocalStatusCollector} adds how its groups, its disk and
 * its certificate are, {@code ClusterStatusCollector} asks the other nodes for the same, {@code
 * EventCollector} what they saw happen, and {@code HealthChecks} says what is not well. SQL views,
 * {@code nextval status} and the web page show it.
 *
 * <p>A node that hangs, is down or of an older version must not hold up the answer of the others:
 * what it would say is not known then. Nothing is asked while nobody looks.
 */
@NullMarked
package io.nextval.server.monitoring.clusterstatus;

import org.jspecify.annotations.NullMarked;
