/**
 * Finds the SQL files that a migration tool applies to an empty database, and their order. {@link
 * MigrationFolder} is the entry point; each tool's rules have a class. Single-threaded.
 */
@NullMarked
package io.nextval.server.cli.importing.migrations;

import org.jspecify.annotations.NullMarked;
