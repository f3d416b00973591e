package io.nextval.numbering.numberer;

/**
 * The moment before some rows are read. The {@link Backlog} counts two kinds of events, and so can
 * tell whether one has happened since then.
 *
 * @param offers how many times a commit or a waiting caller had offered a row
 * @param sightings how many rows had been seen as final
 */
record ReadStart(long offers, long sightings) {}
