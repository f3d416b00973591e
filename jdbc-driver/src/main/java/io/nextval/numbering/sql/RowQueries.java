package io.nextval.numbering.sql;

import static java.util.Objects.requireNonNullElse;

import io.nextval.numbering.Batches;
import io.nextval.numbering.Document;
import io.nextval.numbering.sql.columns.DateColumn;
import io.nextval.numbering.sql.columns.KeyType;
import io.nextval.numbering.sql.columns.TableDescription;
import io.nextval.numbering.sql.columns.TableDescription.Column;

import org.jspecify.annotations.Nullable;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Selects rows as {@link Document}s. Thread-safe. */
public final class RowQueries {
    /** Begins the problem of a row whose other columns were read. */
    public static final String UNREADABLE_DATE = "its date cannot be read: ";

    private static final int DRAFT = 0;
    private static final int HIDDEN = 2;

    private final TableDescription table;
    private final @Nullable DateColumn dates;
    private final String state;

    /** Stands for an id that is NULL, or that the application's type cannot hold. */
    public record InvalidId(@Nullable String text) {
        @Override
        public String toString() {
            return String.valueOf(text);
        }
    }

    public RowQueries(TableDescription table) {
        this.table = table;
        this.dates = table.date() == null ? null : new DateColumn(table, table.date());
        this.state = state(table);
    }

    /** Null if the table has no date. */
    public @Nullable DateColumn dates() {
        return dates;
    }

    /**
     * The select list, which can change with {@link SqlTable#useZone}. Oracle cannot limit a query
     * unless its columns have distinct names.
     */
    public String columns(boolean withVersion) {
        List<String> columns =
                List.of(
                        table.id().sql(),
                        number(table),
                        table.series() == null ? "NULL" : table.series().sql(),
                        dates == null ? "NULL" : dates.selected(),
                        table.tenant() == null ? "NULL" : table.tenant().sql(),
                        state,
                        withVersion ? version() : "NULL",
                        requireNonNullElse(table.key(), "NULL"));
        return IntStream.range(0, columns.size())
                .mapToObj(i -> columns.get(i) + " AS nextval_" + (i + 1))
                .collect(Collectors.joining(", "));
    }

    /** The number, with NULL for the placeholder. */
    static String number(TableDescription table) {
        return table.placeholder() == null
                ? table.number().sql()
                : "NULLIF(" + table.number().sql() + ", " + table.placeholder() + ")";
    }

    /** A row of the sequence with a number is final, unless that number looks like none. */
    private static String state(TableDescription table) {
        return "CASE WHEN %s AND (%s) THEN CASE WHEN %s THEN CASE WHEN (%s) THEN 1 ELSE 0 END ELSE 1 END WHEN %s AND %s THEN %s ELSE 0 END"
                .formatted(
                        table.hasNumber(),
                        table.scope(),
                        table.looksBlank(),
                        table.when(),
                        table.lacksNumber(),
                        table.isFinal(),
                        table.visible().equals(TableDescription.ALL)
                                ? "1"
                                : "CASE WHEN " + table.visible() + " THEN 1 ELSE 2 END");
    }

    /** In PostgreSQL, one text for all that a draw depends on, whatever the columns' types. */
    String version() {
        return Stream.of(
                        Stream.ofNullable(table.series()).map(Column::sql),
                        Stream.ofNullable(dates).map(DateColumn::version),
                        Stream.ofNullable(table.tenant()).map(Column::sql),
                        Stream.ofNullable(table.key()))
                .flatMap(part -> part)
                .collect(Collectors.joining(", ", "CAST(ROW(", ") AS text)"));
    }

    public String idIn(int count) {
        return table.id().sql() + " IN (" + Batches.marks(count) + ")";
    }

    /**
     * Runs a query of the {@link #columns}.
     *
     * @param ids the values of all parameters
     * @param limit 0 for none
     */
    public List<Document> select(Connection connection, String sql, List<Object> ids, int limit)
            throws SQLException {
        try (PreparedStatement query = connection.prepareStatement(sql)) {
            query.setMaxRows(limit);
            for (int i = 0; i < ids.size(); i++) {
                table.id().type().bind(query, i + 1, ids.get(i));
            }
            List<Document> rows = new ArrayList<>();
            try (ResultSet row = query.executeQuery()) {
                while (row.next()) {
                    rows.add(document(row));
                }
            }
            return rows;
        }
    }

    /** Reads a row of the {@link #columns}. */
    public Document document(ResultSet row) throws SQLException {
        Object id = table.id().type().read(row, 1);
        String number = Document.text(table.number().type().read(row, 2));
        int state = row.getInt(6);
        String problem =
                state == HIDDEN
                        ? "it is final, but a restriction or a soft delete hides it from the application. Make it visible, or exclude such rows with when"
                        : null;
        LocalDate date = null;
        try {
            date = dates == null ? null : dates.read(row, 4);
        } catch (SQLException | RuntimeException e) {
            problem = state == DRAFT ? null : UNREADABLE_DATE + e.getMessage();
        }
        if (id == null) {
            id = new InvalidId(row.getString(1));
            problem =
                    "an id must not be NULL, a numeric one must be an integer of 64 bits, and a binary one a UUID";
        }
        try {
            return new Document(
                    id,
                    KeyType.read(row, 8),
                    table.tenant() == null
                            ? table.connectionTenant()
                            : value(table.tenant(), row, 5),
                    Document.text(value(table.series(), row, 3)),
                    date,
                    number,
                    state != DRAFT,
                    requireNonNullElse(row.getString(7), ""),
                    problem);
        } catch (SQLException | RuntimeException e) {
            Document unreadable =
                    Document.of(id, number)
                            .withProblem("its key, series or tenant cannot be read: " + e);
            return state == DRAFT ? unreadable.asDraft() : unreadable;
        }
    }

    private static @Nullable Object value(@Nullable Column column, ResultSet row, int index)
            throws SQLException {
        return column == null ? null : column.type().read(row, index);
    }
}
