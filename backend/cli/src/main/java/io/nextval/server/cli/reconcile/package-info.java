/**
 * Implements {@code nextval reconcile}. {@link PairFile} reads the pairs of idempotency key and
 * number that an application has stored, and {@link Reconciler} loads them into a sequence.
 * Single-threaded.
 */
@NullMarked
package io.nextval.server.cli.reconcile;

import org.jspecify.annotations.NullMarked;
