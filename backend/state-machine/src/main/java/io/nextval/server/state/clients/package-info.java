/**
 * Exactly once: which clients a group knows, and what it answered to their calls.
 *
 * <p>A client comes by {@link io.nextval.server.state.clients.ClientTable#register} and gets a
 * number that nobody can guess. Each of its calls is looked up before it is executed and recorded
 * after it. The client says with each call which answers it has; those are dropped. A client that
 * was idle for ten minutes of log time is forgotten, and its number is refused from then on.
 *
 * <p>What is dangerous is to forget an answer that is asked for again, since the call would be
 * executed twice: numbers would be lost, or a sequence be created where one was dropped. Records
 * are limited for each client, each user and the group; a call for which there is no room is
 * refused now and for ever, never executed later. What a record takes is estimated from its content
 * alone, for the estimate decides what every node refuses.
 *
 * <p>Ratis' own retry cache would not do, as it is in no snapshot. Refusals are recorded as well: a
 * retry must not succeed where the first try was told no. The room is shared by users, each of whom
 * may have as much as is left; with a limit for each connection or address, a client could
 * register, hang up and come back.
 *
 * <p><b>Registrations are secrets</b>: whoever knows one can settle its calls, or have them
 * answered with something else, since tickets are looked up before privileges. No log line, view or
 * error shows one. It is not tied to its user: if it ended with a user who is dropped and created
 * again, a driver whose answer was lost would be told that it is unknown, which means "not
 * executed", and the call would be executed twice.
 *
 * <p><b>Log time</b> is where log time stood when the leader began to lead, plus what its monotonic
 * clock has counted since. So it never runs faster than real time, and stands still while nobody
 * leads. Two things rest on that: a driver gives up after 300 seconds at most, so "registration
 * unknown" proves that a call was not executed; and statements about a sequence with CACHE know
 * when they may return. That numbers are unique and ordered depends on no clock.
 */
@NullMarked
package io.nextval.server.state.clients;

import org.jspecify.annotations.NullMarked;
