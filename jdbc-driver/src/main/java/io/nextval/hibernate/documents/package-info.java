/**
 * Follows the numbers of documents through their transactions, and runs each factory's workers.
 * Internal.
 *
 * <p>{@link Settlements} settles or voids the numbers of a transaction when it ends. {@link
 * FactoryDocuments} holds the workers for {@code settle} and {@code afterCommit}, and {@link
 * ClusterService} keeps both in the service registry.
 */
@NullMarked
package io.nextval.hibernate.documents;

import org.jspecify.annotations.NullMarked;
