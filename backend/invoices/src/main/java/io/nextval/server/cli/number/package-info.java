/**
 * {@code nextval number}: runs the driver's numbering for described tables. Every decision about a
 * row is the driver's; this package supplies its connections, its threads and its signals.
 *
 * <p>{@link NumberService} runs it until it is stopped, and {@link SingleRun} until the work that
 * is due has ended. A {@link Rehearsal} is a single run whose draws and updates are only recorded.
 */
@NullMarked
package io.nextval.server.cli.number;

import org.jspecify.annotations.NullMarked;
