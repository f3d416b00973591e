package io.nextval.server.cli.ids;

import io.nextval.jdbc.queries.Jdbc;
import io.nextval.rules.SqlQuotes;
import io.nextval.sql.model.QualifiedName;
import io.nextval.wire.optimizers.IdOptimizer;
import io.nextval.wire.optimizers.RangeMark;

import org.jspecify.annotations.Nullable;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;

/** Sets and reads the {@link RangeMark} of a sequence in a running cluster. Stateless. */
public final class ClusterMark {
    private ClusterMark() {}

    /**
     * Records that a sequence has ranges. Call it before each draw of a range; it changes nothing
     * the second time. Only a change requires the sequence's owner.
     *
     * <p>A database uses each value as one id, so this also claims the optimizer {@code none}. The
     * cluster then refuses the optimizers that multiply a value, whose ids could lie in a range.
     *
     * @param mark replaces an earlier one, unless it is unknown
     * @throws SQLException 23P01 if the sequence is used with such an optimizer
     */
    public static void set(Connection cluster, QualifiedName name, RangeMark mark)
            throws SQLException {
        try (Statement statement = cluster.createStatement()) {
            statement.execute(
                    "ALTER SEQUENCE %s ADD OPTIMIZER '%s'"
                            .formatted(name.toSql(), IdOptimizer.NONE));
            String comment = comment(cluster, name);
            String marked =
                    mark.equals(RangeMark.UNKNOWN) ? mark.addTo(comment) : mark.replaceIn(comment);
            if (!marked.equals(comment)) {
                statement.execute(
                        "COMMENT ON SEQUENCE %s IS %s"
                                .formatted(name.toSql(), SqlQuotes.literal(marked)));
            }
        }
    }

    /** Whether the sequence exists, and has the mark. */
    public static boolean isSet(Connection cluster, QualifiedName name) throws SQLException {
        return RangeMark.isIn(comment(cluster, name));
    }

    /** Returns null if the sequence has no mark, or does not exist. */
    public static @Nullable RangeMark of(Connection cluster, QualifiedName name)
            throws SQLException {
        return RangeMark.of(comment(cluster, name));
    }

    /** Returns the sequences that have the mark. */
    public static List<QualifiedName> all(Connection cluster) throws SQLException {
        List<QualifiedName> marked = new ArrayList<>();
        Jdbc.forEach(
                cluster,
                "SELECT schema, name, comment FROM nextval.sequences WHERE comment LIKE ?",
                row -> {
                    if (RangeMark.isIn(row.getString(3))) {
                        marked.add(new QualifiedName(row.getString(1), row.getString(2)));
                    }
                },
                '%' + RangeMark.START + '%');
        return marked;
    }

    static @Nullable String comment(Connection cluster, QualifiedName name) throws SQLException {
        String sql = "SELECT comment FROM nextval.sequences WHERE schema = ? AND name = ?";
        return Jdbc.first(cluster, sql, row -> row.getString(1), name.schema(), name.name());
    }
}
