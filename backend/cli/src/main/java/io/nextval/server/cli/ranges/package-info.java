/**
 * {@code nextval ranges}: gives the sequences of PostgreSQL databases ranges of ids from the
 * cluster. docs/internals/ranges.md has the argument for its safety.
 *
 * <p>{@link SingleRun} and {@link RangeService} run a {@link Round}. It finds the {@link Members}
 * of each sequence, takes a {@link Reading}, lets the {@link Planner} decide, and applies {@link
 * Changes}.
 */
@NullMarked
package io.nextval.server.cli.ranges;

import org.jspecify.annotations.NullMarked;
