/**
 * Assembles a node. {@code Node} takes a {@code NodeConfig}, opens the components in order from the
 * data directory to the endpoints, and closes them in reverse. It reports its bound addresses, its
 * readiness and, if it stopped by itself, the cause.
 *
 * <p>The client port is bound before the groups are opened, so that its address can be advertised;
 * until then {@code GatedHandler} redirects clients. {@code FirstSuperuser} creates the first user
 * of a new cluster and writes a generated password to a file. That password must never be logged.
 */
@NullMarked
package io.nextval.server.node;

import org.jspecify.annotations.NullMarked;
