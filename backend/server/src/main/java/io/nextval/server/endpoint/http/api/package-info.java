/**
 * The HTTP API for sequences under {@code /v1}, for clients that have no database driver. {@code
 * openapi.yaml} specifies it.
 *
 * <p>{@code SequenceApi} routes a request and runs it on a gateway thread, as SQL statements of the
 * requesting user. Names and options become bind parameters, or nodes of a syntax tree that the
 * parser's classes print. User input is never concatenated into SQL.
 */
@NullMarked
package io.nextval.server.endpoint.http.api;

import org.jspecify.annotations.NullMarked;
