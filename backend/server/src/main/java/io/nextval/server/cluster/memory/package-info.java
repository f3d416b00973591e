/**
 * Derives the memory budget from the smallest heap in the cluster and divides it among the groups.
 * {@code BudgetController} writes each group's limit to that group's log, so all replicas refuse
 * the same commands whatever their own heaps are. {@code MemoryMonitor} warns before a limit is
 * reached. {@code Summarizer} has old accounts summarized, which frees memory.
 *
 * <p>{@code CapacityMonitor} forecasts when draws will be refused.
 */
@NullMarked
package io.nextval.server.cluster.memory;

import org.jspecify.annotations.NullMarked;
