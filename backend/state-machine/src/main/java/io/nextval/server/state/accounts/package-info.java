/**
 * The accounts that sequences keep of their numbers: who drew which one when, under which key, and
 * what became of it.
 *
 * <p>{@link io.nextval.server.state.accounts.Accounts} has those of one sequence, in the order in
 * which they were drawn, and {@link io.nextval.server.state.accounts.AccountBook} what all
 * sequences of a group have in common. There may be millions, so they are packed, about ten bytes
 * and the texts for each number, and unpacked by pages while they change.
 *
 * <p>What is dangerous: readers and snapshots have pages on other threads while the log goes on, so
 * a page that anybody else may have is copied before it changes. Whether a page is packed is for
 * each node to say; its bytes in a snapshot are the same in both cases.
 */
@NullMarked
package io.nextval.server.state.accounts;

import org.jspecify.annotations.NullMarked;
