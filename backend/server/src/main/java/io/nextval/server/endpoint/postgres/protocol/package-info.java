/**
 * The codec of PostgreSQL's wire protocol: the messages in both directions, the text and binary
 * forms of values, and errors. Names follow PostgreSQL's protocol documentation.
 */
@NullMarked
package io.nextval.server.endpoint.postgres.protocol;

import org.jspecify.annotations.NullMarked;
