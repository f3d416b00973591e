package io.nextval.server.cli.attach;

import io.nextval.numbering.sql.catalog.IndexRules;
import io.nextval.numbering.sql.catalog.TableCatalog.Field;
import io.nextval.numbering.sql.catalog.TableCatalog.Index;
import io.nextval.numbering.sql.columns.TableDescription;
import io.nextval.numbering.sql.database.JdbcColumns;
import io.nextval.rules.Per;
import io.nextval.sql.model.Numbering;

import org.jspecify.annotations.Nullable;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Defines the unique index of a table's numbers. A formatted text identifies a document within its
 * series, and a bare number only within its series and its period. One thread.
 */
record UniqueNumbers(TargetTable target, Numbering numbering, boolean isStrict, Findings findings) {
    /** Each old duplicate is a term of the index's condition. */
    private static final int DUPLICATES_MAX = 200;

    private boolean isBare() {
        return !target.description().shape().storesText() || numbering.format().isEmpty();
    }

    private @Nullable String series() {
        return numbering.series() && (isBare() || !numbering.printsSeries())
                ? target.columns().series()
                : null;
    }

    private boolean needsPeriod() {
        return isBare() && numbering.per() != Per.NONE;
    }

    /** A strict guard leaves the numbers to the numbering, which gives none twice. */
    private void reportNoIndex(String finding) {
        findings.add(findings.doubts, finding, isStrict, "--strict-guard");
        findings.acceptsNoIndex = isStrict;
    }

    /** Whether an index may cover two counters. The command replaces its own indexes itself. */
    private boolean spansCounters(Index index) {
        return index.predicate().isEmpty()
                || (!index.name().startsWith("nextval_")
                        && Collections.disjoint(
                                target.catalog().mentioned(index.predicate()),
                                target.counterFields())
                        && !new IndexRules(target.catalog(), target.description())
                                .isOfOtherScope(index));
    }

    /** Whether a unique index refuses numbers that the sequence gives. */
    boolean isTooStrict(Index index) {
        Set<Field> shared = new HashSet<>(Set.of(target.number()));
        if (needsPeriod() && field(series()) != null) {
            shared.add(field(series()));
        }
        return (series() != null || needsPeriod())
                && spansCounters(index)
                && index.parts().stream().map(this::field).allMatch(shared::contains);
    }

    private @Nullable Field field(@Nullable String sql) {
        return sql == null ? null : target.catalog().field(sql);
    }

    /** Returns null, and says why, if no index can tell which numbers must differ. */
    @Nullable IndexDefinition definition() {
        JdbcColumns columns = target.columns();
        String series = series();
        Field date = field(columns.date());
        if ((series != null && hasSubquery(series))
                || hasSubquery(columns.where())
                || (needsPeriod() && date == null)) {
            reportNoIndex(
                    "no unique index can protect the numbers, because it cannot compute the series, the period or where from a row. Store them in columns of the table, or use a FORMAT that shows series and period");
            return null;
        }
        List<String> parts = new ArrayList<>();
        Field ofSeries = field(series);
        boolean isPlain = series == null || (ofSeries != null && !ofSeries.isNullable());
        if (series != null) {
            parts.add(isPlain ? series : target.dialect().seriesOrEmpty(series));
        }
        if (needsPeriod() && date != null) {
            Dialect dialect = target.dialect();
            Dialect.Period period =
                    dialect.period(
                            dialect.quoted(date.name()),
                            date.type(),
                            numbering,
                            target.timestampZone());
            parts.add('(' + period.sql() + ')');
            if (!period.isExact()) {
                findings.notes.add(
                        "the unique index leaves out the rows within a day of a period's boundary, because it cannot convert time zones");
            }
        }
        parts.add(columns.number());
        TableDescription table = target.description();
        String predicate =
                table.hasNumber() + (target.hasScope() ? " AND (" + columns.where() + ")" : "");
        return new IndexDefinition(
                true,
                parts,
                predicate,
                isPlain && !needsPeriod() && table.placeholder() == null && !target.hasScope());
    }

    private static boolean hasSubquery(String sql) {
        return sql.matches("(?is).*\\(\\s*select\\b.*");
    }

    /**
     * Leaves out the numbers that several rows already have, as the database compares them. Returns
     * null if they are too many.
     */
    @Nullable IndexDefinition withoutOldDuplicates(IndexDefinition index) throws SQLException {
        List<String> compared =
                index.isPlain() ? index.parts() : target.dialect().compared(index.parts());
        List<String> values = new ArrayList<>(List.of(target.columns().number()));
        if (series() != null) {
            values.add(0, index.parts().get(0));
        }
        String shown =
                values.get(0)
                        + " AS a"
                        + (values.size() == 1 ? "" : ", " + values.get(1) + " AS b");
        String rows =
                target.table()
                        + " WHERE "
                        + index.predicate()
                        + " AND "
                        + String.join(" IS NOT NULL AND ", compared);
        String sql =
                "SELECT DISTINCT * FROM (SELECT %s, count(*) OVER (PARTITION BY %s) AS copies FROM %s IS NOT NULL) AS nextval_rows WHERE copies > 1"
                        .formatted(shown, String.join(", ", compared), rows);
        Set<String> terms = new LinkedHashSet<>();
        try (Statement statement = target.session().connection().createStatement();
                ResultSet row = statement.executeQuery(sql + " LIMIT " + (DUPLICATES_MAX + 1))) {
            while (row.next()) {
                List<String> equal = new ArrayList<>();
                for (int i = 0; i < values.size(); i++) {
                    String literal = target.dialect().literalOf(row.getObject(i + 1));
                    equal.add(values.get(i) + " = " + literal);
                }
                terms.add(" AND NOT (" + String.join(" AND ", equal) + ")");
            }
        }
        if (terms.size() > DUPLICATES_MAX) {
            reportNoIndex(
                    "more than %s numbers are on several rows, so the unique index cannot be built. Correct them, or check series-column, where and the sequence's period"
                            .formatted(DUPLICATES_MAX));
            return null;
        } else if (!terms.isEmpty()) {
            findings.notes.add(
                    "numbers that the unique index leaves out, because several rows have them: "
                            + terms.size());
        }
        return new IndexDefinition(
                true,
                index.parts(),
                index.predicate() + String.join("", terms.stream().sorted().toList()),
                index.isPlain() && terms.isEmpty());
    }

    /** Whether MySQL would compute an index's value in the time zone of each session. */
    boolean dependsOnSession(IndexDefinition index) {
        return !index.isPlain()
                && target
                        .catalog()
                        .mentioned(String.join(" ", index.parts()) + ' ' + index.predicate())
                        .stream()
                        .anyMatch(field -> field.type().startsWith("timestamp"));
    }
}
