package io.nextval.numbering.workers;

import io.nextval.numbering.NumberRef;

/**
 * Says which row should have an open number. It is no evidence: the row must still be read.
 *
 * @param value the text or the digits
 */
public record Claim(Object id, String value, NumberRef number) {}
