/** Tests of {@code nextval ranges} on PostgreSQL. The package {@code shards} adds random faults. */
@NullMarked
package io.nextval.server.cli.ranges;

import org.jspecify.annotations.NullMarked;
