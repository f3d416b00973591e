/**
 * Which key got which number: millions of small entries, from which nobody ever waits.
 *
 * <p>{@link io.nextval.server.state.keys.Keys} answers the sequences, {@link
 * io.nextval.server.state.keys.KeyTable} holds the entries in pages that grow, shrink and are
 * copied one at a time. What is dangerous is what is dangerous in all of the replicated state, see
 * {@link io.nextval.server.state}.
 */
@NullMarked
package io.nextval.server.state.keys;

import org.jspecify.annotations.NullMarked;
