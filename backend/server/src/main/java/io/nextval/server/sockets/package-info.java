/**
 * What all of a node's ports do at the start and at the end of a connection: they recognize a
 * protocol that they do not serve, and close without losing the last reply.
 */
@NullMarked
package io.nextval.server.sockets;

import org.jspecify.annotations.NullMarked;
