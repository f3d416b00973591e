package io.nextval.server.cli.ids;

import org.jspecify.annotations.Nullable;

import java.util.List;

/**
 * The position of a sequence that is past its stored ids. It is never behind the known position.
 *
 * @param called whether {@code lastValue} counts as issued
 * @param doubt why the ids may not show every value that was issued, so that a margin must follow
 *     this position; null if they do. It is a clause, such as {@code its id columns are empty}
 * @param columns what each column holds, for a report
 */
public record IdEvidence(
        long lastValue, boolean called, @Nullable String doubt, List<String> columns) {
    /** Whether the sequence needs no margin. */
    public boolean isProven() {
        return doubt == null;
    }
}
