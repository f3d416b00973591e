/**
 * Reads single cells as databases and spreadsheets write them: numbers, dates, states, and padded
 * keys. A cell that cannot be used raises {@code BadCell}.
 */
@NullMarked
package io.nextval.server.cli.documents.cells;

import org.jspecify.annotations.NullMarked;
