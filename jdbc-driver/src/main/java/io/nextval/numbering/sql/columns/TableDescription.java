package io.nextval.numbering.sql.columns;

import io.nextval.numbering.Document;
import io.nextval.numbering.DocumentTable.Dates;
import io.nextval.numbering.DocumentTable.Shape;
import io.nextval.numbering.SequenceName;

import org.jspecify.annotations.Nullable;

import java.time.ZoneId;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A table and its columns. All names and conditions are SQL.
 *
 * @param name for messages
 * @param id a unique column
 * @param ids returns the id with a text; null if there can be none
 * @param key the column with each row's UUID; null if there is none, and the table is then only
 *     read
 * @param placeholder the literal that stands for no number, beside NULL; null if there is none
 * @param date a plain column if the numbering sets it
 * @param touch null if no column gets the current time with the number
 * @param scope the condition for the rows that are this application's documents at all
 * @param when the condition for a final document
 * @param visible the condition for a final document that the application can see
 * @param orderBy what tells the age of the documents of one date
 * @param connectionTenant the tenant whose connections lead to the table; null unless each tenant
 *     has its own
 * @param warnings about weaknesses of the description, each with its remedy
 */
public record TableDescription(
        String name,
        SequenceName sequence,
        String table,
        Column id,
        Function<String, @Nullable Object> ids,
        @Nullable String key,
        Column number,
        @Nullable String placeholder,
        @Nullable Column series,
        @Nullable Column date,
        @Nullable Column tenant,
        @Nullable Touch touch,
        Shape shape,
        String scope,
        String when,
        String visible,
        String orderBy,
        @Nullable Object connectionTenant,
        List<String> warnings) {
    /** A condition that all rows fulfil. */
    public static final String ALL = "1 = 1";

    /** The key column that {@code nextval attach} adds, unless the user names another. */
    public static final String DEFAULT_KEY = "nextval_key";

    /** A column, or an expression with one value for each row. */
    public record Column(String sql, ColumnType type) {
        public String assignment(String value) {
            return type.assignment(sql, value);
        }
    }

    /**
     * A column that records the time of a row's last change.
     *
     * @param zone applies if the column has no offset
     */
    public record Touch(String sql, ZoneId zone) {}

    /**
     * Returns a placeholder as a literal. It must be an integer unless the column is a text.
     *
     * @param product the database, as its JDBC driver names it
     */
    public static String placeholder(String value, boolean isText, String product) {
        return isText ? Literals.text(value, product) : Long.toString(Long.parseLong(value));
    }

    /** The table that a tenant's connections lead to. */
    public TableDescription ofTenant(Object of) {
        return new TableDescription(
                name + " of tenant " + of,
                sequence,
                table,
                id,
                ids,
                key,
                number,
                placeholder,
                series,
                date,
                tenant,
                touch,
                shape,
                scope,
                when,
                visible,
                orderBy,
                of,
                warnings);
    }

    /** The condition for a row without a number. */
    public String lacksNumber() {
        return placeholder == null
                ? number.sql + " IS NULL"
                : "(%1$s IS NULL OR %1$s = %2$s)".formatted(number.sql, placeholder);
    }

    /** The condition for a row with a number. */
    public String hasNumber() {
        return placeholder == null
                ? number.sql + " IS NOT NULL"
                : number.sql + " <> " + placeholder;
    }

    /** The condition for a number that is one of {@link Document#BLANKS}, or a space. */
    public String looksBlank() {
        return shape.storesText()
                ? Stream.concat(Document.BLANKS.stream(), Stream.of(" "))
                        .collect(Collectors.joining("', '", number.sql + " IN ('", "')"))
                : number.sql + " = 0";
    }

    /** The condition for a row of the sequence that is no draft. */
    public String isFinal() {
        return scope.equals(ALL) ? "(" + when + ")" : "(" + scope + ") AND (" + when + ")";
    }

    /** The columns that select a row's counter, and that exist. */
    public List<String> laneColumns() {
        return Stream.of(tenant, series).filter(Objects::nonNull).map(Column::sql).toList();
    }

    public boolean setsDate() {
        return shape.dates() == Dates.SET_IF_NULL;
    }
}
