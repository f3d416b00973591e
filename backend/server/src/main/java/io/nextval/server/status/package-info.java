/**
 * Collects the current status of all nodes on one of them, for the SQL views, {@code nextval
 * status} and the web page. {@code ActivityRecorder} samples the node's {@code Meters} once a
 * second, and {@code LocalStatusCollector} adds the state of its groups, disk and certificate.
 * {@code ClusterStatusCollector} requests the same from the other nodes, {@code EventCollector}
 * requests their recent events, and {@code HealthChecks} derives the problems.
 *
 * <p>A node that hangs, is down or runs an older version must not block the report; its status is
 * then unknown. Nodes are queried only on demand.
 */
@NullMarked
package io.nextval.server.status;

import org.jspecify.annotations.NullMarked;
