package io.nextval.routing.text;

import io.nextval.routing.url.GlobalName;

import org.jspecify.annotations.Nullable;

import java.util.List;

/** Where and how a statement is executed. */
public sealed interface Route {
    /**
     * The database executes the statement unchanged.
     *
     * @param draws whether its text draws from or sets a local sequence
     * @param nameParameters the 1-based bind parameters that name a sequence, which must be local
     */
    record Local(boolean draws, List<Integer> nameParameters, LastValueUse lastValue)
            implements Route {}

    /**
     * The cluster executes {@code sql}.
     *
     * @param draws whether it draws or sets a number
     * @param drawn the sequences from which it takes new numbers
     * @param current the sequences whose {@code currval} it reads before any draw
     * @param created the sequence that it creates, or null
     */
    record ToCluster(
            String sql,
            boolean draws,
            List<NamedSequence> drawn,
            List<NamedSequence> current,
            @Nullable NewSequence created)
            implements Route {
        public ToCluster(String sql, boolean draws) {
            this(sql, draws, List.of(), List.of(), null);
        }
    }

    /** The statement goes to the side from which this connection last drew. */
    record LastDrawn(String clusterSql) implements Route {}

    /**
     * The database computes the arguments of setval, and the cluster executes it.
     *
     * @param query returns the arguments as one row
     */
    record SetFromQuery(GlobalName sequence, String query) implements Route {}

    /** The database executes the statement with drawn numbers in place of the calls. */
    record WithNumbers(NumberedText text) implements Route {}

    /**
     * A catalog query whose rows for listed sequences come from the cluster.
     *
     * @param localSql the query for the database, or null
     * @param clusterSql the query for the cluster
     * @param fallback whether to return only the database's rows if the cluster rejects its query
     */
    record Merged(@Nullable String localSql, String clusterSql, boolean fallback)
            implements Route {}

    /** The statement is rejected; {@code reason} is the complete error message. */
    record Refused(String reason) implements Route {}

    Local UNTOUCHED = new Local(false, List.of(), LastValueUse.NONE);
}
