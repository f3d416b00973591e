package io.nextval.server.state;

import io.nextval.sql.model.DataType;
import io.nextval.sql.model.SequenceOptions;
import io.nextval.sql.model.SequenceOptions.Bound;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.SplittableRandom;

/** Generates options for ALTER SEQUENCE: a few at a time, often with boundary values. */
final class RandomOptions {
    private static final List<DataType> TYPES =
            List.of(DataType.SMALLINT, DataType.INTEGER, DataType.BIGINT);

    private RandomOptions() {}

    /** PostgreSQL's options, plus ORDER and KEEP KEYS. */
    static SequenceOptions next(SplittableRandom random) {
        return next(random, null);
    }

    static SequenceOptions withAccounts(SplittableRandom random) {
        return next(random, said(random) ? random.nextBoolean() : null);
    }

    private static SequenceOptions next(SplittableRandom random, @Nullable Boolean accounts) {
        return SequenceOptions.builder()
                .dataType(said(random) ? TYPES.get(random.nextInt(3)) : null)
                .start(said(random) ? value(random) : null)
                .increment(said(random) ? step(random) : null)
                .minValue(bound(random))
                .maxValue(bound(random))
                .cycle(said(random) ? random.nextBoolean() : null)
                .cache(said(random) ? random.nextLong(0, 4) : null)
                .ordered(said(random) ? random.nextBoolean() : null)
                .keepKeysSeconds(said(random) ? random.nextLong(1, 100_000) : null)
                .accounts(accounts)
                .build();
    }

    private static boolean said(SplittableRandom random) {
        return random.nextInt(4) == 0;
    }

    private static @Nullable Bound bound(SplittableRandom random) {
        if (!said(random)) {
            return null;
        }
        return new Bound(random.nextInt(3) == 0 ? null : value(random));
    }

    private static long step(SplittableRandom random) {
        return random.nextInt(4) == 0 ? value(random) : random.nextLong(-2, 3);
    }

    /** Near an end of one of the types, or small. */
    static long value(SplittableRandom random) {
        DataType type = TYPES.get(random.nextInt(3));
        long off = random.nextLong(-2, 3);
        return switch (random.nextInt(4)) {
            case 0 -> type.min() + off;
            case 1 -> type.max() + off;
            default -> random.nextLong(-30, 31);
        };
    }
}
