/**
 * The values that commands carry, such as names, privileges, tasks and restored accounts, and their
 * limits. All are immutable, and none refers to a command.
 *
 * <p>A constructor throws {@link CommandFormatException} for a value that a log entry cannot carry.
 */
@NullMarked
package io.nextval.server.command.value;

import org.jspecify.annotations.NullMarked;
