/**
 * Extracts sequences and auto-increment columns from the SQL dumps and scripts of other databases.
 * {@link Dump} is the entry point, and returns one {@link Found} for each. A file is read in a
 * single pass; memory use grows with its definitions, and with its table data only within one
 * changeset of Liquibase. Single-threaded.
 */
@NullMarked
package io.nextval.server.cli.importing.script;

import org.jspecify.annotations.NullMarked;
