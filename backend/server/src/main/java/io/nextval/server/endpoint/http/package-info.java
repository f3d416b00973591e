/**
 * The HTTP port: health checks for orchestrators, read-only pages for operators and their tools,
 * and an API that can change state.
 *
 * <p>An {@link HttpHandler} serves either one page ({@link HttpPort#addPage}) or the API under
 * {@code /v1} ({@link HttpPort#setApi}), whose requests {@code ApiDispatcher} decodes. {@code
 * HttpAuthorizer} decides who may use each; the {@code /health} paths are open to everyone.
 *
 * <p>All connections share one event loop, which must never block: an orchestrator restarts a node
 * that does not respond on this port.
 */
@NullMarked
package io.nextval.server.endpoint.http;

import org.jspecify.annotations.NullMarked;
