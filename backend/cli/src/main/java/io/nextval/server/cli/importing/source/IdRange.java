package io.nextval.server.cli.importing.source;

import org.jspecify.annotations.Nullable;

import java.math.BigInteger;

/** The ids from one to another, both included. */
public record IdRange(BigInteger least, BigInteger greatest) {
    /** What a sequence may have issued since its start; null if it has issued nothing. */
    public static @Nullable IdRange issuedBy(SourceSequence sequence) {
        BigInteger start = sequence.start();
        if (sequence.cycle()) {
            return new IdRange(sequence.minimum(), sequence.maximum());
        } else if (sequence.next().equals(start)) {
            return null;
        }
        BigInteger last = sequence.next().subtract(sequence.increment());
        return new IdRange(start.min(last), start.max(last));
    }

    /** The ids that both have; null if there are none. */
    public @Nullable IdRange shared(IdRange other) {
        IdRange both = new IdRange(least.max(other.least), greatest.min(other.greatest));
        return both.least.compareTo(both.greatest) <= 0 ? both : null;
    }

    /** The smallest range that contains both. */
    public IdRange spanning(@Nullable IdRange other) {
        return other == null
                ? this
                : new IdRange(least.min(other.least), greatest.max(other.greatest));
    }
}
