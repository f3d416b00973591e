/**
 * Numbers over HTTP, for scripts and machines that have nothing else: the calls below {@code /v1}
 * of the HTTP port, which {@code openapi.yaml} describes.
 *
 * <p>{@code SequenceApi} finds out what is wanted and does it on a thread of its own, as statements
 * in the name of whoever asks. Names and options are text that becomes parameters, or parts of a
 * statement that the parser's own classes write: no SQL is put together here.
 */
@NullMarked
package io.nextval.server.endpoint.http.api;

import org.jspecify.annotations.NullMarked;
