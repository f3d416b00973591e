package io.nextval.client.sequences;

/**
 * Which sequence had a name at one moment.
 *
 * <p>A sequence gets a new id when it is created and whenever its name or schema changes, and no id
 * is used twice. So if a name has the same id at two moments, it referred to one sequence for the
 * whole time between them.
 *
 * @param id the sequence's id, or {@link #MISSING}
 * @param idsAssigned how many ids the name's slot had assigned
 */
public record SequenceIdentity(long id, long idsAssigned) {
    /** In place of an id: no sequence has the name. */
    public static final long MISSING = 0;

    /** In place of an id: no server has reported it. */
    public static final long UNKNOWN = -1;
}
