/**
 * The schedule search: thousands of short runs of one Raft group inside this JVM, each with two or
 * three faults that particular messages trigger. {@code ScheduleSoak} is the entry point.
 */
package io.nextval.server.soak.schedules;
