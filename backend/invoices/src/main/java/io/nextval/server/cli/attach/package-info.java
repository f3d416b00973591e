/**
 * {@code nextval attach}: prepares an application's table for the numbering after the commit.
 *
 * <p>{@link io.nextval.server.cli.attach.Attachment} runs the command. It derives a migration from
 * the difference between the table's catalog and its description, and the positions of the counters
 * from the tables' rows, so a repeated run does what is still missing. Its inspection only reads,
 * and a finding stops it before the first change.
 */
@NullMarked
package io.nextval.server.cli.attach;

import org.jspecify.annotations.NullMarked;
