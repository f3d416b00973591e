/**
 * The random fault harness: {@code mvn -Pfaults verify}, described in {@code
 * docs/internals/harnesses.md}.
 *
 * <p>{@code RandomFaultSoak} runs {@code Round}s. Each starts a {@code testbed}, runs all {@code
 * workloads} on it while a {@code Schedule} injects {@code faults}, and hands the history to the
 * checker. An {@code Explainer} explains the silences from the nodes' logs, and {@code SoakReport}
 * sums the rounds up.
 */
@NullMarked
package io.nextval.server.soak;

import org.jspecify.annotations.NullMarked;
