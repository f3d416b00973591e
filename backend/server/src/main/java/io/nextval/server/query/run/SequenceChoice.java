package io.nextval.server.query.run;

import io.nextval.server.state.value.SequenceName;

import java.util.Comparator;
import java.util.function.Predicate;

/**
 * Which sequences a query needs, as far as their names tell. It may get more. One thread.
 *
 * @param test passes all names that matter
 * @param order of the names; the query needs those that come first
 * @param most how many of them
 */
public record SequenceChoice(
        Predicate<SequenceName> test, Comparator<SequenceName> order, long most) {

    /** Every sequence. */
    public static final SequenceChoice ALL =
            new SequenceChoice(name -> true, SequenceName.BY_SCHEMA, Long.MAX_VALUE);
}
