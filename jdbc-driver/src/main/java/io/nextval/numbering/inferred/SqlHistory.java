package io.nextval.numbering.inferred;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import io.nextval.numbering.Document;
import io.nextval.numbering.sql.RowQueries;
import io.nextval.numbering.sql.SqlTable;
import io.nextval.numbering.sql.catalog.Triggers;
import io.nextval.numbering.sql.columns.DateColumn;
import io.nextval.numbering.sql.columns.TableDescription;
import io.nextval.numbering.sql.database.Database;

import org.jspecify.annotations.Nullable;

import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The {@link TableHistory} of a table that is reached through JDBC. Thread-safe. */
public final class SqlHistory implements TableHistory {
    private static final int LOCK_WAIT_SECONDS = 2;
    private static final long TRIGGERS_NANOS = TimeUnit.MINUTES.toNanos(1);

    /** A key can come from any client, so only a plain identifier goes into a statement. */
    private static final String COLUMN = "(\\p{L}[\\w$]*+|\"[\\w$]++\"|`[\\w$]++`|\\[[\\w$]++\\])";

    private final SqlTable rows;
    private final TableDescription table;
    private final Database database;
    private final RowQueries queries;
    private final TableOrigin origin;
    private volatile @Nullable KnownTriggers triggers;

    private record KnownTriggers(Triggers.Found found, long readNanos) {}

    public SqlHistory(SqlTable rows) {
        this.rows = rows;
        this.table = rows.description();
        this.database = rows.database();
        this.queries = rows.queries();
        this.origin = new TableOrigin(rows);
    }

    @Override
    public Origin origin() throws SQLException {
        return origin.origin();
    }

    @Override
    public @Nullable OtherColumn otherColumn(String name, Object id) throws SQLException {
        String column = columnIn(name);
        String select = "SELECT " + column + " FROM " + table.table() + " WHERE ";
        if (column == null || !database.accepts(select + "1 = 0")) {
            return null;
        }
        String value =
                database.onPrimary(
                        connection -> {
                            try (PreparedStatement query =
                                    connection.prepareStatement(select + queries.idIn(1))) {
                                table.id().type().bind(query, 1, id);
                                try (ResultSet row = query.executeQuery()) {
                                    return row.next()
                                            ? requireNonNullElse(
                                                    Document.text(row.getObject(1)), "")
                                            : "";
                                }
                            }
                        });
        String copy =
                "UPDATE %1$s SET %2$s = %3$s WHERE %4$s AND %3$s IS NOT NULL"
                        .formatted(
                                table.table(), table.number().sql(), column, table.lacksNumber());
        return value.isEmpty() ? null : new OtherColumn(column, value, rows.marker().script(copy));
    }

    /**
     * The column in a name {@code table.column[.entity]@database} of this table's other columns.
     */
    private @Nullable String columnIn(String name) {
        String number = table.number().sql();
        String own = table.naming().table();
        int end = own.lastIndexOf('.' + number);
        Matcher parts =
                Pattern.compile(
                                Pattern.quote(own.substring(0, end + 1)) + COLUMN + "[.@]",
                                Pattern.CASE_INSENSITIVE | Pattern.UNICODE_CHARACTER_CLASS)
                        .matcher(name);
        return end >= 0 && parts.lookingAt() && !parts.group(1).equalsIgnoreCase(number)
                ? parts.group(1)
                : null;
    }

    @Override
    public boolean isGuarded() throws SQLException {
        return triggers().guard() != null;
    }

    @Override
    public boolean hasOwnTriggers() throws SQLException {
        return triggers().hasOthers();
    }

    private Triggers.Found triggers() throws SQLException {
        KnownTriggers known = triggers;
        if (known == null || System.nanoTime() - known.readNanos > TRIGGERS_NANOS) {
            known = new KnownTriggers(new Triggers(database, table).read(), System.nanoTime());
            triggers = known;
        }
        return known.found;
    }

    @Override
    public List<Document> numbered(@Nullable Object below, int limit) throws SQLException {
        return numbered("", List.of(), null, below, limit);
    }

    @Override
    public List<Document> numberedLike(
            Document row, @Nullable Days days, @Nullable Object below, int limit)
            throws SQLException {
        StringBuilder condition = new StringBuilder();
        table.laneColumns().forEach(column -> condition.append(rows.comparedWithRow(column, "=")));
        List<Object> ids = Collections.nCopies(table.laneColumns().size(), row.id());
        if (days == null) {
            return numbered(condition.toString(), ids, null, below, limit);
        }
        DateColumn.Condition around =
                requireNonNull(queries.dates()).around(days.first(), days.last());
        // A short page must mean the end, so it reads on past the rows of the days around.
        List<Document> found = new ArrayList<>();
        for (Object from = below; ; ) {
            List<Document> page = numbered(condition.toString(), ids, around, from, limit);
            for (Document each : page) {
                LocalDate day = each.date();
                if (day == null || !(day.isBefore(days.first()) || day.isAfter(days.last()))) {
                    found.add(each);
                }
                from = each.id();
            }
            if (page.size() < limit
                    || found.size() >= limit
                    || from instanceof RowQueries.InvalidId) {
                return found.stream().limit(limit).toList();
            }
        }
    }

    private List<Document> numbered(
            String condition,
            List<Object> ofCondition,
            DateColumn.@Nullable Condition days,
            @Nullable Object below,
            int limit)
            throws SQLException {
        String sql =
                "SELECT %s FROM %s WHERE %s AND (%s)%s%s%s ORDER BY %s DESC%s"
                        .formatted(
                                queries.columns(false),
                                table.table(),
                                table.hasNumber(),
                                table.scope(),
                                condition,
                                below == null ? "" : " AND " + table.id().sql() + " < ?",
                                days == null ? "" : " AND " + days.sql(),
                                table.id().sql(),
                                String.format(Locale.ROOT, database.clauses().limit(), limit));
        List<Object> ids = Stream.concat(ofCondition.stream(), Stream.ofNullable(below)).toList();
        List<LocalDate> dates = days == null ? List.of() : days.dates();
        return database.onPrimary(connection -> queries.select(connection, sql, ids, dates, limit));
    }

    @Override
    public boolean isDeleted(Object id) throws SQLException {
        if (rows.mayHideRows()) {
            return false;
        }
        String sql = database.locking("1", database.clauses().waiting(), queries.idIn(1));
        return database.transaction(
                false,
                connection -> {
                    try (PreparedStatement query = connection.prepareStatement(sql)) {
                        query.setQueryTimeout(LOCK_WAIT_SECONDS);
                        table.id().type().bind(query, 1, id);
                        try (ResultSet row = query.executeQuery()) {
                            return !row.next();
                        }
                    }
                });
    }
}
