/**
 * The cluster client under the JDBC API: routing, request combining, retries and exactly-once
 * execution.
 *
 * <p>This package has what all layers share, such as {@link Deadline} and {@link ClientException}.
 * From top to bottom, the layers are {@code calls}, {@code sequences}, {@code writes}, {@code
 * cluster} and {@code connection}. Start at {@code calls.Client}. It is thread-safe, and each call
 * blocks until it has a response or times out. An interrupt never aborts a call: the interrupt
 * stays pending and the caller gets its value.
 *
 * <p>A request for the next value of a sequence passes through these steps:
 *
 * <ol>
 *   <li>The sequence's {@code DrawQueue} lets its {@code WaitingCaller}s share one request.
 *   <li>The group's {@code Combiner} sends the first attempts of all concurrent draws together.
 *   <li>{@code WriteRequest} says what to execute (next values, a block reservation, {@code setval}
 *       or a command) and builds the frame.
 *   <li>{@code ExactlyOnceCall} gives the request a request id ({@link io.nextval.wire.Ticket})
 *       from a {@code ClientSession}, by which the server deduplicates retries. It takes a new id
 *       only when the old one is known not to have been executed.
 *   <li>{@code RetryingCall} sends that frame, unchanged, to one node after another until it gets a
 *       definite response.
 *   <li>{@link io.nextval.client.connection.Exchange} is one attempt on one connection.
 * </ol>
 *
 * <p>A {@code CallWindow} limits how many calls are beyond step 1, and queues the others. Draws
 * with a key, a series or several values start at step 2, and other writes at step 3. Queries need
 * no request id and start at step 5.
 *
 * <p>Take care when changing the states of {@code DrawQueue}, or the rules by which {@code
 * RetryingCall} treats an outcome as unknown: a retry with a different request id draws another
 * value. Both classes document their invariants.
 */
@NullMarked
package io.nextval.client;

import org.jspecify.annotations.NullMarked;
