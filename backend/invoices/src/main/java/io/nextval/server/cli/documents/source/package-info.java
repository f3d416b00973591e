/**
 * Reads an application's documents from CSV, a workbook, a query or a described table. {@code
 * Documents} is the entry point for all commands.
 */
@NullMarked
package io.nextval.server.cli.documents.source;

import org.jspecify.annotations.NullMarked;
