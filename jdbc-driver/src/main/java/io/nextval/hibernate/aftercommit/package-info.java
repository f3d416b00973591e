/**
 * Connects attributes with {@code afterCommit} to the package {@code numbering}, which does the
 * work in plain SQL. Internal.
 *
 * <p>{@link MappedTable} gives it the mapping and {@link CommitListeners} the commits. {@code
 * EntityOwner} keeps the caches right.
 */
@NullMarked
package io.nextval.hibernate.aftercommit;

import org.jspecify.annotations.NullMarked;
