/**
 * The requests for one sequence, and the callers that wait for its values.
 *
 * <p>All statements of a client share one {@link SequenceHandle} for each sequence. Its {@link
 * DrawQueue} lets concurrent callers share one request.
 */
@NullMarked
package io.nextval.client.sequences;

import org.jspecify.annotations.NullMarked;
