/**
 * Reads the sequences and auto-increment columns that an import takes over. {@code Source} reads a
 * database through the {@code SourceCatalog} of its vendor, and {@code FileSource} reads a dump.
 * Both return one {@code Finding} for each.
 */
@NullMarked
package io.nextval.server.cli.importing.source;

import org.jspecify.annotations.NullMarked;
