package io.nextval.numbering;

import org.jspecify.annotations.Nullable;

/**
 * Says why a row gets no number until an operator has decided.
 *
 * @param reason names the remedies too
 * @param earlier the row with the number that it may have had; null if it must not get that
 * @param endsWithNewKey whether a new key in the row would give it a new number
 */
public record Hold(String reason, @Nullable Document earlier, boolean endsWithNewKey) {}
