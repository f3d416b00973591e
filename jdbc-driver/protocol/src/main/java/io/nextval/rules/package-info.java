/**
 * The rules that the driver and the cluster must apply alike: the grammar of FORMAT, periods,
 * durations, the quoting of SQL, the keys of later attempts and the hashes in summaries. Internal.
 *
 * <p>The state machine calls this package, so its results and messages are part of the replicated
 * state and must not change. It uses only the JDK, and no clock, time zone, randomness or I/O. All
 * classes are immutable or stateless, and thread-safe.
 */
@NullMarked
package io.nextval.rules;

import org.jspecify.annotations.NullMarked;
