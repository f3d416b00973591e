/**
 * Infers the idempotency keys of rows that have no key column. Internal. {@code
 * docs/internals/inferred-keys.md} has the argument.
 *
 * <p>{@link InferredKeys} is the only entrance. It joins the table's name, which {@link TableNames}
 * derives from the numbers, with the row's id. No other package below {@code io.nextval.numbering}
 * depends on this one.
 */
@NullMarked
package io.nextval.numbering.inferred;

import org.jspecify.annotations.NullMarked;
