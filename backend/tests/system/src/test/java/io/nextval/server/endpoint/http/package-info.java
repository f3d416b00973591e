/** The HTTP port, on real sockets. */
@NullMarked
package io.nextval.server.endpoint.http;

import org.jspecify.annotations.NullMarked;
