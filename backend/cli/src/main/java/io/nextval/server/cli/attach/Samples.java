package io.nextval.server.cli.attach;

import io.nextval.numbering.sql.catalog.TableCatalog.Field;
import io.nextval.numbering.sql.catalog.TableCatalog.Index;

import org.jspecify.annotations.Nullable;

import java.sql.SQLException;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Makes up two invoices for a rehearsal. They copy a row of the table if it has one, and differ
 * from it only where a unique index requires that. Immutable.
 */
final class Samples {
    static final int COUNT = 2;

    /** Few enough that writers hardly queue while these rows are updated. */
    private static final int END_ROWS = 50;

    /** Beyond the ids that the application can reach during the command. */
    private static final long ID_DISTANCE = 10_000;

    private final Subject subject;
    private final Dialect dialect;
    private final Field id;
    private final List<String> numbers;
    private final List<String> ids = new ArrayList<>();
    private final List<Field> writable = new ArrayList<>();
    private final @Nullable String template;

    /**
     * Reads what it needs, so that the rehearsal holds its locks only for the writes.
     *
     * @param numbers unused numbers of the sequence, as the table stores them
     */
    Samples(Subject subject, Field id, List<String> numbers) throws SQLException {
        this.subject = subject;
        this.dialect = subject.dialect();
        this.id = id;
        this.numbers = numbers;
        List<Object> greatest = isNumeric(id) ? ids("1 = 1", "DESC LIMIT 1") : List.of();
        long last = !greatest.isEmpty() && greatest.get(0) instanceof Number n ? n.longValue() : 0;
        for (int i = 0; i < COUNT; i++) {
            ids.add(isNumeric(id) ? Long.toString(last + ID_DISTANCE + i) : fresh(id, i));
        }
        String lacksNumber = subject.description().lacksNumber();
        String found = newest(subject.isFinal() + " AND " + lacksNumber);
        found = found != null ? found : newest(subject.isFinal());
        template = found != null ? found : newest("1 = 1");

        List<Object> stored =
                dialect instanceof SqliteDialect // only this list leaves out generated columns
                        ? subject.session()
                                .values(
                                        "SELECT name FROM pragma_table_info(%s)"
                                                .formatted(
                                                        dialect.literal(
                                                                subject.catalog()
                                                                        .relation()
                                                                        .name())))
                        : null;
        subject.catalog().fields().stream()
                .filter(field -> field.expression() == null)
                .filter(field -> stored == null || stored.contains(field.name()))
                .forEach(writable::add);
    }

    /** The id of the newest row that meets a condition, as a literal; null if there is none. */
    private @Nullable String newest(String condition) throws SQLException {
        return ids(condition, "DESC LIMIT 1").stream()
                .map(dialect::literalOf)
                .findFirst()
                .orElse(null);
    }

    /** The ids of the first and the last rows that meet a condition, as literals. */
    List<String> oldestAndNewest(String condition) throws SQLException {
        return Stream.concat(
                        ids(condition, "LIMIT " + END_ROWS).stream(),
                        ids(condition, "DESC LIMIT " + END_ROWS).stream())
                .map(dialect::literalOf)
                .distinct()
                .toList();
    }

    private List<Object> ids(String condition, String limit) throws SQLException {
        return subject.session()
                .values(
                        "SELECT %1$s FROM %2$s WHERE %1$s IS NOT NULL AND %3$s ORDER BY %1$s %4$s"
                                .formatted(
                                        subject.columns().id(), subject.table(), condition, limit));
    }

    /** The id of the row that they copy; null if the table is empty. */
    @Nullable String template() {
        return template;
    }

    List<String> ids() {
        return ids;
    }

    /** The columns that an INSERT can name. */
    List<Field> writable() {
        return writable;
    }

    /** The number of a sample, as a literal. */
    String number(int sample) {
        String number = numbers.get(sample);
        return subject.description().shape().storesText() ? dialect.literal(number) : number;
    }

    /** The condition for the rows with these ids. */
    String having(List<String> some) {
        return dialect.quoted(id.name()) + " IN (" + String.join(", ", some) + ')';
    }

    /** The statement that inserts a sample into the table or into its copy. */
    String insert(String table, int sample, boolean hasNumber) {
        return insert(table, sample, hasNumber, Map.of());
    }

    /**
     * Inserts the first sample with an earlier date; null unless the table has a column for that.
     */
    @Nullable String insertBackdated(String table) {
        String column = subject.columns().date();
        Field date = column == null ? null : subject.catalog().field(column);
        return date == null || !date.type().matches("(date|timestamp).*")
                ? null
                : insert(
                        table,
                        0,
                        false,
                        Map.of(date, "'" + LocalDate.now(ZoneOffset.UTC).minusDays(2) + "'"));
    }

    private String insert(String table, int sample, boolean hasNumber, Map<Field, String> own) {
        Map<Field, String> values = new LinkedHashMap<>();
        for (Field field : writable) {
            if (template != null) {
                values.put(field, dialect.quoted(field.name()));
            } else if (needsValue(field)) {
                values.put(field, madeUp(field));
            }
        }
        for (Index index : subject.catalog().relation().indexes()) {
            Field field = index.isUnique() ? toVary(index) : null;
            if (field != null) {
                values.put(
                        field,
                        field.isNullable() && !index.equatesNulls() && !isDescribed(field)
                                ? "NULL"
                                : fresh(field, sample));
            }
        }
        if (subject.key().isNullable() || subject.key().hasDefault()) {
            values.remove(subject.key());
        } else {
            values.put(subject.key(), subject.newKey());
        }
        values.putAll(own);
        values.put(id, ids.get(sample));
        values.put(
                subject.catalog().field(subject.columns().number()),
                hasNumber ? number(sample) : subject.blank());
        return "INSERT INTO %s (%s)%s SELECT %s%s"
                .formatted(
                        table,
                        names(List.copyOf(values.keySet())),
                        dialect instanceof PostgresDialect ? " OVERRIDING SYSTEM VALUE" : "",
                        String.join(", ", values.values()),
                        template == null
                                ? ""
                                : " FROM " + table + " WHERE " + having(List.of(template)));
    }

    String names(List<Field> fields) {
        return fields.stream()
                .map(field -> dialect.quoted(field.name()))
                .collect(Collectors.joining(", "));
    }

    /** Returns the column in which the samples must differ; null if they differ already. */
    private @Nullable Field toVary(Index index) {
        List<Field> fields =
                new ArrayList<>(
                        subject.catalog()
                                .mentioned(
                                        subject.catalog()
                                                .expanded(String.join(", ", index.parts()))));
        fields.retainAll(writable);
        if (fields.isEmpty()
                || fields.contains(id)
                || fields.contains(subject.catalog().field(subject.columns().number()))) {
            return null;
        }
        return fields.stream()
                .filter(field -> !isDescribed(field))
                .reduce((earlier, later) -> later)
                .orElse(fields.get(0));
    }

    private boolean isDescribed(Field field) {
        return subject.describedFields().contains(field);
    }

    private boolean needsValue(Field field) {
        return isDescribed(field) || !(field.isNullable() || field.hasDefault());
    }

    /** Prefers the value with which a condition of the description compares the column. */
    private String madeUp(Field field) {
        Matcher compared =
                Pattern.compile(
                                "(?i)\\b"
                                        + Pattern.quote(field.name())
                                        + "[\"`]?\\s*(?:=|IN\\s*\\()\\s*('(?:[^']|'')*+'|\\d+)")
                        .matcher(subject.isFinal());
        Matcher label = Pattern.compile("^(?:enum|set)\\(('[^']*')").matcher(field.type());
        String type = field.type();
        if (compared.find()) {
            return compared.group(1);
        } else if (label.find()) {
            return label.group(1);
        } else if (type.matches(".*(json|\\[]).*")) {
            return "'{}'";
        } else if (type.matches("(date|timestamp).*")) {
            return "'" + LocalDate.now(ZoneOffset.UTC) + "'";
        } else if (type.startsWith("bool")) {
            return "true";
        } else if (isNumeric(field)) {
            return "1";
        } else if (field.isText() || type.isEmpty()) {
            return "'x'";
        }
        return field.hasDefault() && dialect instanceof PostgresDialect
                ? Objects.toString(field.initial())
                : fresh(field, 0);
    }

    /** A value that no row is likely to have. */
    private String fresh(Field field, int sample) {
        if (isNumeric(field)) {
            int greatest =
                    field.type().startsWith("tiny")
                            ? Byte.MAX_VALUE
                            : field.type().matches("(big)?int.*")
                                    ? Integer.MAX_VALUE
                                    : Short.MAX_VALUE;
            return Integer.toString(greatest - sample);
        } else if (field.type().matches("(date|timestamp).*")) {
            return "'" + LocalDate.now(ZoneOffset.UTC).plusDays(sample + 1) + "'";
        }
        String uuid = UUID.randomUUID().toString();
        String digits = uuid.replace("-", "");
        int length = Subject.length(field);
        if (field.type().matches(".*(binary|blob).*")) {
            return "x'" + digits + '\'';
        }
        return '\''
                + (length >= uuid.length()
                        ? uuid
                        : digits.substring(0, Math.min(length, digits.length())))
                + '\'';
    }

    private static boolean isNumeric(Field field) {
        return field.type()
                .matches(
                        "((tiny|small|medium|big)?int(eger|\\d)?|numeric|decimal|real|double|float)\\b.*");
    }
}
