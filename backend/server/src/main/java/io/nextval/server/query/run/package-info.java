/**
 * The context of one query execution: the session and user ({@code SessionInfo}, {@code Actor}),
 * the data fetched for the query ({@code QueryData}), and the {@code Execution} that passes both to
 * each {@code Operator}.
 *
 * <p>{@code QuerySource} supplies the data, and {@code ClusterSource} implements it by reading from
 * the Raft groups. Reads wait for other nodes, so they return futures and never block. All views in
 * a query see the same data, but groups are read independently: sequences in different groups may
 * reflect different points in time.
 */
@NullMarked
package io.nextval.server.query.run;

import org.jspecify.annotations.NullMarked;
