/** Compares documents with a summarized range, which has digests in place of its keys and dates. */
@NullMarked
package io.nextval.server.cli.documents.ranges;

import org.jspecify.annotations.NullMarked;
