/**
 * Reads the cells of .xlsx workbooks in constant memory. Apache POI opens the package and
 * interprets dates. The sheets and the shared strings are streamed, because POI's own models of
 * them grow with the file.
 */
@NullMarked
package io.nextval.server.cli.workbook;

import org.jspecify.annotations.NullMarked;
