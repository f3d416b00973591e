/**
 * Carries the positions, accounts and keys of sequences to a {@code RecordSink}, such as a
 * temporary file or a running cluster, in batches that fit the limits of a command.
 */
@NullMarked
package io.nextval.server.cli.backup.records;

import org.jspecify.annotations.NullMarked;
