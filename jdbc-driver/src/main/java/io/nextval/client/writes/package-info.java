/**
 * Executes a request that changes state exactly once, however often it is sent.
 *
 * <p>A {@link WriteRequest} says what to execute, and {@link ExactlyOnceCall} gives it the request
 * id by which the server deduplicates retries.
 */
@NullMarked
package io.nextval.client.writes;

import org.jspecify.annotations.NullMarked;
