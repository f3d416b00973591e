package io.nextval.server.query.run;

import org.jspecify.annotations.Nullable;

/** An executable plan node. Immutable, and shared by all runs of the plan. */
public interface Operator {

    /** Opens a cursor for one run. */
    Cursor open(Execution run);

    /** The rows of one operator in one run. Not thread-safe. */
    interface Cursor {

        /** Returns the next row, which must not be modified, or null at the end. */
        @Nullable Object @Nullable [] next();
    }

    /** An expression: immutable, shared by all runs. */
    interface Scalar {

        /** Returns null, a Long, BigDecimal, Double, String, Boolean or Instant. */
        @Nullable Object value(Execution run, @Nullable Object[] row);
    }
}
