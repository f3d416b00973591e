/**
 * Exactly-once execution: the client sessions of a group and their deduplication table.
 *
 * <p>{@link ClientTable#register} opens a session (a registration) with a number that cannot be
 * guessed. A request id (a ticket) is that number and a counter. Each request is looked up before
 * it is executed, and its answer is recorded afterwards. Every request also acknowledges earlier
 * answers, which are then dropped. A session expires after ten idle minutes of log time, and its
 * number is refused from then on.
 *
 * <p>An answer must never be dropped while a retry can still ask for it: the request would be
 * executed twice, which loses numbers or recreates a dropped sequence. Recorded answers are limited
 * per client, per user and per group. A request that exceeds a limit is refused permanently, never
 * executed later. The size of an answer is estimated from its content alone, because the estimate
 * decides what every replica refuses.
 *
 * <p>Ratis' retry cache is not enough, because snapshots do not contain it. Refusals are recorded
 * too, so that a retry cannot succeed where the first attempt failed. The capacity is shared by
 * user, and each user may take as much as remains free; a limit per connection or address could be
 * evaded by reconnecting.
 *
 * <p><b>Session numbers are secret.</b> Request ids are looked up before privileges, so anyone who
 * knows a number could acknowledge its requests or have them answered with something else. No log
 * line, view or error shows one. A session is not tied to its user. If it ended when the user is
 * dropped and recreated, a driver that had lost an answer would be told that the session is
 * unknown, which means "not executed", and would execute the request twice.
 *
 * <p><b>Log time</b> is the group's log time when the leader was elected, plus the time on the
 * leader's monotonic clock since. It never runs faster than real time, and stands still without a
 * leader. Two things depend on that. A driver gives up within 300 seconds, so "session unknown"
 * proves that a request was not executed. And a statement on a CACHE sequence knows when the leases
 * have expired. Uniqueness and order depend on no clock.
 */
@NullMarked
package io.nextval.server.state.clients;

import org.jspecify.annotations.NullMarked;
