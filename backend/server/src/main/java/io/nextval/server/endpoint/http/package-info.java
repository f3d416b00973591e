/**
 * The HTTP port: health for orchestrators, and for people and their tools what the node shows of
 * itself; and for programs the calls of an API, which may change something.
 *
 * <p>A {@code HttpResource} answers for one path and is hung in with {@link
 * io.nextval.server.endpoint.http.HttpPort#show}; those of {@code /health} are for everybody and
 * are asked by {@code HttpPort} itself. An {@code HttpApi} answers all calls, which are below
 * {@code /v1}; {@code HttpCalls} takes them apart. {@code HttpAuthorizer} says who may see and call
 * what. All connections are on one event loop, which waits for nobody: an orchestrator restarts a
 * node that does not answer here.
 */
@NullMarked
package io.nextval.server.endpoint.http;

import org.jspecify.annotations.NullMarked;
