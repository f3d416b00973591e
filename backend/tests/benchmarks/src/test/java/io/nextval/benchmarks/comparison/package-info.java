/** The comparison with other systems that {@code backend/tests/benchmarks/run} starts. */
@NullMarked
package io.nextval.benchmarks.comparison;

import org.jspecify.annotations.NullMarked;
