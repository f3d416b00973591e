/**
 * The rules for id optimizers, which the nodes and the Hibernate integration share, and the records
 * in a sequence's comment. An optimizer turns each value of a sequence into a range of ids.
 * Everything here is a pure function.
 */
@NullMarked
package io.nextval.wire.optimizers;

import org.jspecify.annotations.NullMarked;
