/**
 * The settings of a client, most of which come from the URL.
 *
 * <p>{@link ClientSettings} holds the endpoints, credentials and timeouts. Connections with equal
 * settings share one client, so the definition of equality matters. {@link Assurance} is derived
 * from the settings and says how strongly the client verifies the server.
 *
 * <p>A {@link Password} must never appear in a message. Values that were reserved with a lower
 * {@link Assurance} than a client requires must never be returned to that client.
 */
@NullMarked
package io.nextval.client.settings;

import org.jspecify.annotations.NullMarked;
