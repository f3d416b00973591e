/**
 * The idempotency keys of a group, each with its number.
 *
 * <p>{@link Keys} serves the sequences. {@link KeyTable} holds millions of small entries in pages
 * that grow, shrink and are copied one at a time, so that no command pauses for the whole table.
 */
@NullMarked
package io.nextval.server.state.keys;

import org.jspecify.annotations.NullMarked;
