/**
 * What one run of a query has: who asks ({@code SessionInfo}, {@code Actor}), the rows that were
 * read for it ({@code QueryData}), and the {@code Execution} that hands both to the operators,
 * whose interface is here too.
 *
 * <p>{@code CatalogSource} says where the rows come from; {@code ClusterSource} asks the groups of
 * the cluster. Reading waits for other nodes, so it gives futures and blocks nobody. Every view of
 * a query sees the same snapshot, but two sequences in it may be of different groups, and so of
 * different moments.
 */
@NullMarked
package io.nextval.server.query.run;

import org.jspecify.annotations.NullMarked;
