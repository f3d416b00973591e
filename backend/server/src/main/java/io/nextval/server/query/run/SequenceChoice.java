package io.nextval.server.query.run;

import io.nextval.server.state.value.SequenceName;

import java.util.Comparator;
import java.util.function.Predicate;

/**
 * The sequences that a query needs, selected by name. The source may return more. Not thread-safe.
 *
 * @param test accepts every needed name
 * @param order the order of the names; the query needs the first ones
 * @param most how many the query needs
 */
public record SequenceChoice(
        Predicate<SequenceName> test, Comparator<SequenceName> order, long most) {

    /** Every sequence. */
    public static final SequenceChoice ALL =
            new SequenceChoice(name -> true, SequenceName.BY_SCHEMA, Long.MAX_VALUE);
}
