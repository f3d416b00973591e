package io.nextval.server.cli.options;

import io.nextval.server.cli.tables.InvoiceTable;
import io.nextval.server.cli.tables.TableFile;
import io.nextval.server.cli.tables.TableKey;
import io.nextval.server.cli.tables.TableSettings;
import io.nextval.server.config.StartupException;
import io.nextval.sql.model.QualifiedName;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Option;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A picocli mixin that describes tables which are numbered after the commit: one with options, and
 * any number with files.
 *
 * <p>The command declares {@code --sequence}, the {@link Columns} and the {@link
 * DatabaseLoginOptions} itself, because they also apply to its other sources of documents.
 */
public final class TableOptions {
    private static final Pattern PREFIXED = Pattern.compile("(?s)((?:\"[^\"]*\"|[^\"=])++)=(.*)");

    @Option(
            names = "--table-file",
            paramLabel = "FILE",
            description =
                    "File that describes a table which is numbered after the commit; see"
                            + " docs/reference/table-file.md. Repeat it for each table.")
    private List<Path> files = new ArrayList<>();

    @Option(
            names = "--table",
            paramLabel = "SEQUENCE=TABLE",
            description =
                    "Describe such a table with options instead. It requires --database and --number-column."
                            + " A command that has --sequence needs only TABLE.")
    private @Nullable String table;

    @Option(
            names = "--database",
            paramLabel = "URL",
            description = "JDBC URL of the database that has --table.")
    private @Nullable String database;

    @Option(
            names = "--event-log",
            description =
                    "The rows of --table are events: they keep their order, and the oldest may be deleted. See docs/develop/event-log.md.")
    private boolean isEventLog;

    @Option(
            names = "--id-column",
            paramLabel = "COLUMN",
            description = "Unique column of --table: an integer, a text or a UUID. Default: id.")
    private @Nullable String id;

    @Option(
            names = "--placeholder",
            paramLabel = "VALUE",
            description =
                    "Value of --number-column that stands for no number beside NULL, such as '', / or 0. It also applies to --documents.")
    private @Nullable String placeholder;

    @Option(
            names = "--touch-column",
            paramLabel = "COLUMN",
            description =
                    "Timestamp column of --table, such as updated_at, that gets the current time when the row gets its number.")
    private @Nullable String touch;

    @Option(
            names = "--timestamp-zone",
            paramLabel = "ZONE",
            description =
                    "Time zone of the timestamps in --date-column and --touch-column, if they have no offset. Such dates require it, unless the sequence's TIME ZONE is UTC. Default for --touch-column: UTC.")
    private @Nullable String timestampZone;

    @Option(
            names = "--where",
            paramLabel = "SQL",
            description =
                    "Condition for the rows of --table that belong to the sequence, such as kind = 'invoice'. Default: every row.")
    private @Nullable String where;

    @Option(
            names = "--default-today",
            description =
                    "A row of --table whose --date-column is NULL gets today's date with its number.")
    private boolean defaultToday;

    @Option(
            names = "--when",
            paramLabel = "SQL",
            description =
                    "Condition for a row of --table that needs a number, such as finalized_at IS NOT NULL."
                            + " It must hold in all later states of the row. Default: every row.")
    private @Nullable String when;

    @Option(
            names = "--order-by",
            paramLabel = "SQL",
            description =
                    "Columns that order the waiting rows of one date, oldest first. Default: the id, after a column such as created_at if the id is no integer.")
    private @Nullable String orderBy;

    @Option(
            names = "--database-name",
            paramLabel = "NAME",
            description =
                    "Name that --database had while the table was numbered without a key column, if you have set one.")
    private @Nullable String databaseName;

    /** A file may be a pipe, so it is read once. */
    private @Nullable List<TableSettings> read;

    private boolean sharesPlaceholder;

    /**
     * The values of {@code --key-column}, {@code --number-column}, {@code --series-column} and
     * {@code --date-column}, for {@code --table}. Each is null if it was not given.
     */
    record Columns(
            @Nullable String key,
            @Nullable String number,
            @Nullable String series,
            @Nullable String date) {}

    boolean isGiven() {
        return table != null || !files.isEmpty();
    }

    /** Lets {@code --placeholder} apply to exports, so that it needs no {@code --table}. */
    void sharePlaceholder() {
        sharesPlaceholder = true;
    }

    /** The value of {@code --placeholder} without its quotes; empty if there is none. */
    String placeholder() {
        return Objects.toString(TableSettings.placeholder(placeholder), "").strip();
    }

    /** Whether {@code --table} was given, so that the column options have a table to describe. */
    boolean hasTableOption() {
        return table != null;
    }

    /**
     * Returns the sequence of each table, without repetitions.
     *
     * @param only the value of {@code --sequence}; null if there is none
     * @param schema of the names that have none
     */
    List<QualifiedName> sequences(@Nullable QualifiedName only, String schema) {
        return settings(only, schema, sequence -> new Columns(null, null, null, null)).stream()
                .map(each -> each.sequence(schema))
                .distinct()
                .toList();
    }

    /**
     * Returns the tables; an empty list if none was described.
     *
     * @param only the value of {@code --sequence}, which every table must then have; null if there
     *     is none
     * @param schema of the names that have none
     * @param columns returns the column options that apply to a sequence
     */
    List<InvoiceTable> tables(
            @Nullable QualifiedName only,
            String schema,
            Function<QualifiedName, Columns> columns,
            TableSettings.Login login) {
        List<InvoiceTable> tables = new ArrayList<>();
        Set<List<String>> places = new HashSet<>();
        for (TableSettings each : settings(only, schema, columns)) {
            InvoiceTable next = each.table(schema, login);
            if (only != null && !only.equals(next.sequence())) {
                throw StartupException.usage(
                        "%s has the sequence %s, but the command is for %s; leave out one of them"
                                .formatted(next, next.sequence().toSql(), only.toSql()));
            } else if (!places.add(place(next))) {
                throw StartupException.usage(next + " is described twice; leave out one of them");
            }
            tables.forEach(earlier -> requireSameKind(earlier, next));
            tables.add(next);
        }
        return tables;
    }

    private static void requireSameKind(InvoiceTable one, InvoiceTable other) {
        if (one.sequence().equals(other.sequence()) && one.isEventLog() != other.isEventLog()) {
            throw StartupException.usage(
                    "%s is an event log, but %s has the same sequence and is none; set event-log for all tables of a sequence, or for none"
                            .formatted(
                                    one.isEventLog() ? one : other,
                                    one.isEventLog() ? other : one));
        }
    }

    /** The user can select the schema, and conditions can share a table out among sequences. */
    private static List<String> place(InvoiceTable table) {
        return List.of(
                table.database().url(),
                String.valueOf(table.database().user()),
                table.name(),
                table.columns().number(),
                table.columns().where(),
                table.columns().when());
    }

    private List<TableSettings> settings(
            @Nullable QualifiedName only, String schema, Function<QualifiedName, Columns> columns) {
        if (read == null) {
            read = files.stream().map(TableFile::read).toList();
        }
        List<TableSettings> all = new ArrayList<>(read);
        Map<TableKey, String> values = ownValues();
        if (table != null) {
            Matcher parts = PREFIXED.matcher(table);
            boolean isPrefixed = parts.matches();
            QualifiedName sequence =
                    isPrefixed ? DatabaseOptions.sequence(parts.group(1), schema, "--table") : only;
            if (sequence == null) {
                throw StartupException.usage(
                        "--table lacks its sequence; write --table SEQUENCE=TABLE");
            }
            Columns named = columns.apply(sequence);
            put(values, TableKey.SEQUENCE, sequence.toSql());
            put(values, TableKey.TABLE, isPrefixed ? parts.group(2) : table);
            put(values, TableKey.KEY_COLUMN, named.key());
            put(values, TableKey.NUMBER_COLUMN, named.number());
            put(values, TableKey.SERIES_COLUMN, named.series());
            put(values, TableKey.DATE_COLUMN, named.date());
            all.add(new TableSettings(values, null));
        } else if (!values.isEmpty()) {
            TableKey first = values.keySet().iterator().next();
            throw StartupException.usage(
                    "%s applies only to --table; add that option, or write the key %s into the table file"
                            .formatted(first.option(), first.key()));
        }
        return all;
    }

    private Map<TableKey, String> ownValues() {
        Map<TableKey, String> values = new EnumMap<>(TableKey.class);
        put(values, TableKey.DATABASE, database);
        put(values, TableKey.DATABASE_NAME, databaseName);
        put(values, TableKey.EVENT_LOG, isEventLog ? "true" : null);
        put(values, TableKey.ID_COLUMN, id);
        put(values, TableKey.DEFAULT_TODAY, defaultToday ? "true" : null);
        if (table != null || !sharesPlaceholder) {
            put(values, TableKey.PLACEHOLDER, "".equals(placeholder) ? "''" : placeholder);
        }
        put(values, TableKey.TOUCH_COLUMN, touch);
        put(values, TableKey.TIMESTAMP_ZONE, timestampZone);
        put(values, TableKey.WHERE, where);
        put(values, TableKey.WHEN, when);
        put(values, TableKey.ORDER_BY, orderBy);
        return values;
    }

    private static void put(Map<TableKey, String> values, TableKey key, @Nullable String value) {
        if (value != null) {
            values.put(key, value);
        }
    }
}
