/**
 * {@code nextval ranges} seen from outside: a seeded test with faults, unchanged applications, and
 * a benchmark. These classes use only the command line and PostgreSQL's own catalog.
 */
@NullMarked
package io.nextval.server.shards;

import org.jspecify.annotations.NullMarked;
