/** PostgreSQL's protocol, compared with a real PostgreSQL and used by clients in Java. */
@NullMarked
package io.nextval.server.endpoint.postgres;

import org.jspecify.annotations.NullMarked;
