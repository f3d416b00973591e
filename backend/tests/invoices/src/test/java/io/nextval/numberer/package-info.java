/**
 * Numbering after the commit on real databases: its evidence, its order and its listener. {@code
 * KeyedSimulationTest} combines the same events at random.
 */
@NullMarked
package io.nextval.numberer;

import org.jspecify.annotations.NullMarked;
