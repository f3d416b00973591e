/**
 * One node: {@code Node} opens its parts in order, from the data directory to the client port, and
 * closes them in reverse. A {@code NodeConfig} goes in; out come the addresses that it listens on,
 * whether it is ready, and, if it stopped by itself, why.
 *
 * <p>The client port is open before the groups are, so that its address can be told to the others;
 * until then {@code GatedHandler} sends clients on. {@code FirstSuperuser} gives a new cluster its
 * first user, and tells the password once: it must never get into a log.
 */
@NullMarked
package io.nextval.server.node;

import org.jspecify.annotations.NullMarked;
