/**
 * Adds documents to the records of a sequence, for a restore, a recovery or a reconciliation.
 * {@code DocumentMerge} is the entry point, {@code ContinuationRule} decides whether a counter
 * continues without a margin, and {@code RestoreVerdict} tells the operator what is left to do.
 */
@NullMarked
package io.nextval.server.cli.documents.merge;

import org.jspecify.annotations.NullMarked;
