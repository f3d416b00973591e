/**
 * The ledger of a sequence WITH ACCOUNTS: who drew each number, when, with which idempotency key,
 * and whether it was settled or voided.
 *
 * <p>{@link Accounts} holds the accounts of one sequence in the order of drawing, and {@link
 * AccountBook} what the sequences of a group share. There may be millions, so pages are packed to
 * about ten bytes per number plus its strings, and unpacked only while they change.
 *
 * <p>Readers and snapshots use pages on other threads, so a shared page is copied before it
 * changes. Each node decides for itself which pages are packed; a page has the same bytes in a
 * snapshot either way.
 */
@NullMarked
package io.nextval.server.state.accounts;

import org.jspecify.annotations.NullMarked;
