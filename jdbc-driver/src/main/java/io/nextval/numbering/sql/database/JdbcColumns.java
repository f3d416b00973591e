package io.nextval.numbering.sql.database;

import static java.util.Objects.requireNonNullElse;

import io.nextval.numbering.DocumentTable.Dates;
import io.nextval.numbering.DocumentTable.Shape;
import io.nextval.numbering.SequenceName;
import io.nextval.numbering.sql.columns.ColumnType;
import io.nextval.numbering.sql.columns.DateType;
import io.nextval.numbering.sql.columns.KeyType;
import io.nextval.numbering.sql.columns.TableDescription;
import io.nextval.numbering.sql.columns.TableDescription.Column;
import io.nextval.numbering.sql.columns.TableDescription.Touch;
import io.nextval.numbering.sql.columns.ValueType;

import org.jspecify.annotations.Nullable;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The table and the columns that a user has named, as SQL. Their types come from the database.
 *
 * @param key the column with each row's UUID; null if there is none
 * @param placeholder what the number's column has in place of NULL, as a value without quotes; null
 *     if nothing
 * @param timestampZone the zone of timestamps that have no offset; null if the user has named none
 * @param where the condition for the rows of the sequence
 * @param when the condition for a final document
 * @param orderBy what tells the age of the documents of one date; null for the default
 * @param touch the column that gets the current time with the number; null if there is none
 */
public record JdbcColumns(
        String table,
        String id,
        @Nullable String key,
        String number,
        @Nullable String placeholder,
        @Nullable String series,
        @Nullable String date,
        boolean setsDate,
        @Nullable ZoneId timestampZone,
        String where,
        String when,
        @Nullable String orderBy,
        @Nullable String touch) {

    /** What frameworks call the time at which a row was inserted. */
    private static final Pattern CREATION_TIME =
            Pattern.compile(
                    "(?i)(created?|creation|inserted)_?(at|on|date|time)?|date_?(created|creation)|datec");

    /** An order that begins with a column, ascending. */
    private static final Pattern FIRST_COLUMN =
            Pattern.compile(
                    "(?is)\\s*((?!\\d)(?:[\\p{L}\\w$.]|\"[^\"]+\"|`[^`]+`|\\[[^]]+])++)(?:\\s+ASC)?\\s*(?:,.*)?");

    /** The types that the database reports. */
    private record Types(ValueType id, ValueType number, boolean allowsNull, ValueType series) {}

    /** The column of the number takes any value that it has, and stores digits as an integer. */
    private record NumberType(boolean isText) implements ColumnType {
        @Override
        public @Nullable Object read(ResultSet row, int index) throws SQLException {
            return isText ? row.getString(index) : row.getObject(index);
        }

        @Override
        public void bind(PreparedStatement statement, int index, Object value) throws SQLException {
            statement.setObject(index, isText ? value : Long.valueOf(value.toString()));
        }
    }

    /** Returns the connection's isolation level. */
    public static int requireCommittedReads(Connection connection) throws SQLException {
        int isolation = connection.getTransactionIsolation();
        if (isolation == Connection.TRANSACTION_READ_UNCOMMITTED) {
            throw new SQLException(
                    "the connection reads uncommitted rows, which do not prove a commit; use READ COMMITTED or a stricter level",
                    "25000");
        }
        return isolation;
    }

    /** Checks the columns of a table that is not declared an event log. */
    public TableDescription describe(Connections connections, SequenceName sequence)
            throws SQLException {
        return describe(connections, sequence, false);
    }

    /**
     * Checks the table and its columns.
     *
     * @param isEventLog requires that there is no date, series or {@code when}
     */
    public TableDescription describe(
            Connections connections, SequenceName sequence, boolean isEventLog)
            throws SQLException {
        Probes probes = new Probes(connections, table);
        String product =
                probes.lend(
                        connection -> {
                            int unusedLevel = requireCommittedReads(connection);
                            return connection.getMetaData().getDatabaseProductName();
                        });
        UnaryOperator<String> escaped =
                sql -> product.equals("PostgreSQL") ? QuestionMarks.escaped(sql) : sql;
        Types types = types(probes, product, escaped);
        boolean storesText = types.number != ValueType.INTEGER;
        List<String> warnings = new ArrayList<>();
        Column dates = date == null ? null : dates(date, new DateTypes(probes, product), warnings);
        String order = orderBy != null ? orderBy : defaultOrder(probes, types.id, dates, warnings);

        TableDescription description =
                new TableDescription(
                        table,
                        sequence,
                        table,
                        new Column(id, types.id),
                        types.id::parse,
                        key,
                        new Column(number, new NumberType(storesText)),
                        placeholder(probes, types, product),
                        series == null ? null : new Column(series, seriesType(types.series)),
                        dates,
                        null,
                        touch == null
                                ? null
                                : new Touch(
                                        touch, requireNonNullElse(timestampZone, ZoneOffset.UTC)),
                        new Shape(
                                storesText,
                                series != null,
                                date == null
                                        ? Dates.NONE
                                        : setsDate ? Dates.SET_IF_NULL : Dates.GIVEN,
                                isEventLog || isPlainLog(probes, types.id)),
                        escaped.apply(where),
                        escaped.apply(when),
                        TableDescription.ALL,
                        escaped.apply(order),
                        null,
                        warnings);
        TouchColumn touched = TouchColumn.of(description, probes);
        if (timestampZone != null
                && (touched == null || !touched.needsZone())
                && dates != null
                && dates.type() instanceof DateType type
                && type.form() == DateType.Form.MYSQL_ZONED) {
            require(
                    !new DateTypes(probes, product).serverDiffersFrom(timestampZone),
                    type.source(),
                    "is a TIMESTAMP, which the server converts from the time zone of each connection, by default not %s. So timestamp-zone cannot apply to it. If the application writes local times without setting that zone on its connections, change the column to DATETIME. Otherwise remove timestamp-zone (timestampZone in Java)"
                            .formatted(timestampZone));
        }
        return description;
    }

    /**
     * Whether the table keeps its order without being declared a log. A row could leave a condition
     * after it has drawn, and only an integer can count the inserts.
     */
    private boolean isPlainLog(Probes probes, ValueType idType) throws SQLException {
        if (series != null
                || date != null
                || !when.equals(TableDescription.ALL)
                || !where.equals(TableDescription.ALL)) {
            return false;
        } else if (orderBy == null) {
            return idType == ValueType.INTEGER;
        }
        Matcher first = FIRST_COLUMN.matcher(orderBy);
        return first.matches()
                && probes.attempt(
                                probes.select(first.group(1)),
                                none -> ValueType.of(none.getMetaData(), 1))
                        == ValueType.INTEGER;
    }

    /** A numeric series need not be an integer of 64 bits. */
    private static ValueType seriesType(ValueType type) {
        return type.isText()
                ? ValueType.TEXT
                : type == ValueType.BINARY_UUID ? type : ValueType.OTHER;
    }

    /** Its query also checks the names and the syntax of the other parts. */
    private Types types(Probes probes, String product, UnaryOperator<String> escaped)
            throws SQLException {
        String columns =
                "%s AS nextval_1, %s AS nextval_2, %s AS nextval_3, %s AS nextval_4, CASE WHEN (%s) AND (%s) THEN 1 ELSE 0 END AS nextval_5"
                        .formatted(
                                id,
                                number,
                                requireNonNullElse(series, "NULL"),
                                requireNonNullElse(date, "NULL"),
                                escaped.apply(where),
                                escaped.apply(when));
        // SQLite reports every expression as a number.
        boolean joinsTexts =
                product.equals("SQLite") && id.matches("(?is).*(\\|\\||\\bconcat(_ws)?\\s*\\().*");
        Types types =
                probes.query(
                        probes.select(columns)
                                + " ORDER BY "
                                + escaped.apply(requireNonNullElse(orderBy, id)),
                        none -> {
                            ResultSetMetaData found = none.getMetaData();
                            return new Types(
                                    joinsTexts ? ValueType.TEXT : ValueType.of(found, 1),
                                    ValueType.of(found, 2),
                                    found.isNullable(2) != ResultSetMetaData.columnNoNulls,
                                    series == null ? ValueType.TEXT : ValueType.of(found, 3));
                        });
        require(types.id != ValueType.OTHER, id, "must be an integer, a text or a UUID");
        require(
                types.number == ValueType.INTEGER || types.number.isText(),
                number,
                "must be an integer or a text");
        require(
                types.series != ValueType.OTHER,
                series,
                "must be an integer, a text or a UUID; describe an expression that converts it");
        require(
                key == null
                        || probes.lend(connection -> KeyType.of(connection, table, key) != null),
                key,
                "must hold a UUID, as that type, as a text or as 16 bytes");
        return types;
    }

    /** Returns the literal; null if only NULL stands for no number. */
    private @Nullable String placeholder(Probes probes, Types types, String product)
            throws SQLException {
        if (placeholder == null) {
            require(
                    types.allowsNull,
                    number,
                    "must allow NULL, because a document commits without its number. Otherwise name the placeholder that it has until then, as in placeholder = ''");
            return null;
        }
        require(
                types.number.isText() || placeholder.matches("-?[0-9]{1,18}"),
                number,
                "is an integer, so its placeholder must be one too");
        String value =
                types.number == ValueType.PADDED_TEXT ? placeholder.stripTrailing() : placeholder;
        // Oracle takes an empty text for NULL, so that no comparison with it is true.
        boolean isNull =
                value.isEmpty()
                        && probes.holds(
                                probes.select("CASE WHEN '' IS NULL THEN 1 ELSE 0 END, count(*)"));
        return isNull ? null : TableDescription.placeholder(value, types.number.isText(), product);
    }

    private Column dates(String column, DateTypes types, List<String> warnings)
            throws SQLException {
        DateType type = types.of(column, timestampZone);
        if (type == null) {
            throw unsuitable(column, "must be a date, a timestamp, or a text such as 2026-03-02");
        }
        require(
                !setsDate || types.takesDays(type),
                column,
                "cannot be set to today's date, because it is no DATE column. Leave out default-today (dateOrToday in Java), and let the application or a column default set the time when the row becomes final");
        if (types.followsSession(type)) {
            warnings.add(
                    "the date %s of %s follows the time zone of the database session, which can differ between machines. Name the timestamp's column itself as the date, and give the sequence a TIME ZONE"
                            .formatted(column, table));
        }
        return new Column(column, type);
    }

    /** Ids other than integers are often random, and tell nothing about a row's age. */
    private String defaultOrder(
            Probes probes, ValueType idType, @Nullable Column dates, List<String> warnings)
            throws SQLException {
        if (idType == ValueType.INTEGER) {
            return id;
        }
        for (Map.Entry<String, String> column : probes.columns().entrySet()) {
            String name = column.getKey();
            if (CREATION_TIME.matcher(name).matches()
                    && column.getValue().matches(".*(date|time|text|int).*")
                    && !name.equalsIgnoreCase(date)) {
                String quote =
                        probes.lend(
                                connection -> connection.getMetaData().getIdentifierQuoteString());
                return quote + name + quote + ", " + id;
            }
        }
        if (dates == null
                || !(dates.type() instanceof DateType type)
                || type.isCast()
                || !(type.form().isZoned() || type.form().isLocal())) {
            warnings.add(
                    "the waiting rows of %s are numbered in the order of %s, which may be random. Set order-by to a column that tells their age, or to %s if that does"
                            .formatted(table, id, id));
        }
        return id;
    }

    private void require(boolean condition, @Nullable String column, String rule)
            throws SQLException {
        if (!condition) {
            throw unsuitable(column, rule);
        }
    }

    private SQLException unsuitable(@Nullable String column, String rule) {
        return new SQLException("the column " + column + " of " + table + " " + rule, "42804");
    }
}
