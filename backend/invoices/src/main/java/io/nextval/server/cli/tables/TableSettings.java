package io.nextval.server.cli.tables;

import static java.util.Objects.requireNonNullElse;

import io.nextval.numbering.sql.columns.TableDescription;
import io.nextval.numbering.sql.database.JdbcColumns;
import io.nextval.server.cli.connect.SourceDatabase;
import io.nextval.server.config.StartupException;
import io.nextval.sql.Parser;
import io.nextval.sql.error.SqlException;
import io.nextval.sql.model.QualifiedName;

import org.jspecify.annotations.Nullable;

import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.ZoneId;
import java.util.Map;
import java.util.function.Function;

/**
 * The unchecked texts that describe one table. Options and files both pass through this class, so
 * they have the same defaults and the same checks.
 *
 * @param file where the texts come from; null for options
 */
public record TableSettings(Map<TableKey, String> values, @Nullable Path file) {
    /** Completes a database's URL with the login and the driver. */
    public interface Login {
        /**
         * Returns the database.
         *
         * @param user null for that of the command line
         * @param passwordFile null for the password of the command line or the environment
         */
        SourceDatabase at(String url, @Nullable String user, @Nullable Path passwordFile);
    }

    public TableSettings {
        values = Map.copyOf(values);
    }

    /**
     * Returns the sequence.
     *
     * @param schema of a name that has none
     */
    public QualifiedName sequence(String schema) {
        return sequence(
                required(TableKey.SEQUENCE), schema, remedy -> bad(TableKey.SEQUENCE, remedy));
    }

    /**
     * Parses the name of a sequence.
     *
     * @param bad makes the error from its remedy
     */
    public static QualifiedName sequence(
            String text, String schema, Function<String, StartupException> bad) {
        if (text.contains("{tenant}")) {
            throw bad.apply(
                    "only Hibernate replaces {tenant}, so name the sequence of one tenant; see docs/reference/after-commit.md#tenants");
        }
        try {
            QualifiedName name = Parser.sequenceName(text);
            return name.schema() == null ? new QualifiedName(schema, name.name()) : name;
        } catch (SqlException e) {
            throw bad.apply(String.valueOf(e.getMessage()));
        }
    }

    /**
     * Checks the URL of an application's database.
     *
     * @param bad makes the error from its remedy
     */
    public static void requireUrl(String url, Function<String, StartupException> bad) {
        if (!url.startsWith("jdbc:") || url.startsWith("jdbc:nextval:")) {
            throw bad.apply(
                    "write the JDBC URL of the application's database, such as jdbc:postgresql://HOST/DATABASE");
        }
    }

    /** Returns the database with its login, without connecting to it. */
    public SourceDatabase database(Login login) {
        return login.at(
                required(TableKey.DATABASE), optional(TableKey.DATABASE_USER), passwordFile());
    }

    /**
     * Checks the texts, without connecting to the database.
     *
     * @param schema of a sequence's name that has none
     * @throws StartupException if a part is missing or invalid
     */
    public InvoiceTable table(String schema, Login login) {
        requireUrl(required(TableKey.DATABASE), remedy -> bad(TableKey.DATABASE, remedy));
        String databaseName = optional(TableKey.DATABASE_NAME);
        if (databaseName != null && !databaseName.matches("[\\w.-]{1,63}")) {
            throw bad(
                    TableKey.DATABASE_NAME,
                    "write 1 to 63 letters, digits, dots, hyphens or underscores");
        }
        String id = requireNonNullElse(optional(TableKey.ID_COLUMN), "id");
        JdbcColumns columns =
                new JdbcColumns(
                        required(TableKey.TABLE),
                        id,
                        optional(TableKey.KEY_COLUMN),
                        required(TableKey.NUMBER_COLUMN),
                        placeholder(optional(TableKey.PLACEHOLDER)),
                        optional(TableKey.SERIES_COLUMN),
                        optional(TableKey.DATE_COLUMN),
                        defaultsToToday(),
                        timestampZone(),
                        requireNonNullElse(optional(TableKey.WHERE), TableDescription.ALL),
                        requireNonNullElse(optional(TableKey.WHEN), TableDescription.ALL),
                        optional(TableKey.ORDER_BY),
                        optional(TableKey.TOUCH_COLUMN));
        QualifiedName sequence = sequence(schema);
        return new InvoiceTable(
                database(login),
                sequence,
                columns,
                databaseName,
                flag(TableKey.STRICT_GUARD),
                eventLog());
    }

    /**
     * A placeholder is written as in SQL, so that an empty text is visible. The quotes are
     * optional.
     */
    public static @Nullable String placeholder(@Nullable String value) {
        return value != null && value.matches("(?s)'.*'|\".*\"")
                ? value.substring(1, value.length() - 1).replace("''", "'")
                : value;
    }

    private @Nullable ZoneId timestampZone() {
        String value = optional(TableKey.TIMESTAMP_ZONE);
        try {
            return value == null ? null : ZoneId.of(value);
        } catch (DateTimeException e) {
            throw bad(TableKey.TIMESTAMP_ZONE, "write a time zone, such as UTC or Europe/Berlin");
        }
    }

    private boolean defaultsToToday() {
        boolean isSet = requireNonNullElse(flag(TableKey.DEFAULT_TODAY), false);
        if (isSet && optional(TableKey.DATE_COLUMN) == null) {
            throw usage(name(TableKey.DEFAULT_TODAY) + " requires " + name(TableKey.DATE_COLUMN));
        }
        return isSet;
    }

    /** Each refused key would let an event get a lower number than an earlier one. */
    private @Nullable Boolean eventLog() {
        Boolean isSet = flag(TableKey.EVENT_LOG);
        if (Boolean.TRUE.equals(isSet)) {
            refuseInEventLog(TableKey.SERIES_COLUMN, "a log has one counter for all its events");
            refuseInEventLog(
                    TableKey.DATE_COLUMN,
                    "events are numbered in the order of their inserts, not of their dates");
            refuseInEventLog(
                    TableKey.WHEN, "later events would overtake one that waits for the condition");
        }
        return isSet;
    }

    private void refuseInEventLog(TableKey key, String reason) {
        if (optional(key) != null) {
            throw usage(
                    "%s excludes %s, because %s; leave out one of them"
                            .formatted(name(TableKey.EVENT_LOG), name(key), reason));
        }
    }

    private @Nullable Boolean flag(TableKey key) {
        String value = optional(key);
        if (value != null && !value.matches("true|false")) {
            throw bad(key, "write true or false");
        }
        return value == null ? null : Boolean.valueOf(value);
    }

    /** A relative path starts at the description, so that every command finds the same file. */
    private @Nullable Path passwordFile() {
        String path = optional(TableKey.DATABASE_PASSWORD_FILE);
        try {
            return path == null ? null : file == null ? Path.of(path) : file.resolveSibling(path);
        } catch (InvalidPathException e) {
            throw bad(TableKey.DATABASE_PASSWORD_FILE, "write the path of a file");
        }
    }

    private String required(TableKey key) {
        String value = optional(key);
        if (value == null) {
            throw usage("the table's description is incomplete; add " + name(key));
        }
        return value;
    }

    private @Nullable String optional(TableKey key) {
        String value = values.get(key);
        if (value != null && value.isBlank()) {
            throw bad(key, "it is empty");
        }
        return value == null ? null : value.strip();
    }

    private String name(TableKey key) {
        return file == null ? key.option() : key.key();
    }

    private StartupException bad(TableKey key, String remedy) {
        return usage("bad value for " + name(key) + ": " + remedy);
    }

    private StartupException usage(String message) {
        return StartupException.usage(file == null ? message : file + ": " + message);
    }
}
