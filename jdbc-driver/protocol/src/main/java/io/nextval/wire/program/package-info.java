/**
 * Compiled plans, which let the driver execute SQL without a parser.
 *
 * <p>The driver sends a statement in {@link io.nextval.wire.Compile} and receives a {@link
 * io.nextval.wire.Program}, which it caches by the statement's text. A program has a kind, a row
 * count, its effects on the session, and columns. The {@link ColumnSource} of a column is a
 * sequence's next or last value, a parameter or a constant.
 *
 * <p>Do not reorder enum constants: the protocol encodes their positions. A column refers to its
 * sequence by an index into the program's list; the codec validates that index, so that no value
 * comes from the wrong sequence.
 */
@NullMarked
package io.nextval.wire.program;

import org.jspecify.annotations.NullMarked;
