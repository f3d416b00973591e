/**
 * What {@code nextval reconcile} does: {@link io.nextval.server.cli.reconcile.PairFile} reads the
 * (key, number) pairs that an application has stored, and {@link
 * io.nextval.server.cli.reconcile.Reconciler} gives them to a sequence. One thread.
 */
@NullMarked
package io.nextval.server.cli.reconcile;

import org.jspecify.annotations.NullMarked;
