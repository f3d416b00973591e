/**
 * The cluster's numbers and their accounts, as the numbering reaches them through SQL. Internal.
 *
 * <p>{@link Ledger} is what a numberer needs, and {@link ClusterLedger} implements it with {@link
 * KeyedDraws} and {@link AccountCalls}.
 */
@NullMarked
package io.nextval.numbering.ledger;

import org.jspecify.annotations.NullMarked;
