package io.nextval.jdbc;

import static java.util.Objects.requireNonNull;

import io.nextval.numbering.Document;
import io.nextval.numbering.Log;
import io.nextval.numbering.SequenceName;
import io.nextval.numbering.ledger.UrlConnector;
import io.nextval.numbering.numberer.Numberer;
import io.nextval.numbering.sql.SqlTable;
import io.nextval.numbering.sql.columns.TableDescription;
import io.nextval.numbering.sql.database.Connections;
import io.nextval.numbering.sql.database.JdbcColumns;
import io.nextval.numbering.workers.Workers;

import org.jspecify.annotations.Nullable;

import java.sql.SQLException;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.Properties;

import javax.sql.DataSource;

/**
 * Gives the committed rows of a table gap-free numbers. The application inserts a row without a
 * number, through JDBC, jOOQ, MyBatis or anything else, and commits:
 *
 * <pre>{@code
 * DocumentNumberer invoices = DocumentNumberer.of(dataSource, "invoice", "id", "code")
 *         .series("tenant").date("issued_on")
 *         .when("finalized_at IS NOT NULL").start(clusterUrl, "invoices");
 * // after each commit:
 * Optional<Numbered> invoice = invoices.await(id, Duration.ofSeconds(2));
 * }</pre>
 *
 * <p>The {@linkplain Builder#keyColumn key column} has a UUID that says which document a row is.
 * {@code nextval attach} adds it to a table, together with the trigger that guards the numbers.
 *
 * <p>A rollback draws nothing. After a crash or an outage, any instance of the application
 * completes the work. The sequence must be WITH ACCOUNTS, and a final document must not be deleted
 * or redated. Keep one object for each table, and close it before the data source. Thread-safe.
 */
public final class DocumentNumberer implements AutoCloseable {
    private final UrlConnector cluster;
    private final Workers workers;
    private final SqlTable rows;
    private final Numberer numberer;

    /**
     * A document with its number.
     *
     * @param id with JDBC a Long, a String or a UUID; with Hibernate the entity's id
     * @param number the formatted text, or the digits if the column is numeric
     * @param series null if the table has none
     * @param date null if the table has none
     * @param tenant Hibernate's tenant identifier; null without multi-tenancy
     */
    public record Numbered(
            Object id,
            String number,
            @Nullable String series,
            @Nullable LocalDate date,
            @Nullable Object tenant) {}

    /** Learns of each numbered document at least once, in any instance of the application. */
    @FunctionalInterface
    public interface Listener {
        /**
         * Called on a background thread, after the number has committed and before it is settled.
         *
         * <p>The calls for one table follow each other, unless one takes more than five seconds.
         *
         * @throws Exception to be called again for this document, after the next search
         */
        void numbered(Numbered document) throws Exception;
    }

    private DocumentNumberer(
            UrlConnector cluster, SqlTable rows, @Nullable Listener listener, Duration interval) {
        this.cluster = cluster;
        this.rows = rows;
        this.workers = new Workers(cluster, new Log("io.nextval.jdbc"));
        this.numberer =
                workers.number(
                        rows,
                        listener == null ? null : row -> listener.numbered(numbered(row)),
                        interval);
    }

    /**
     * Describes a table. All names are SQL, and go into statements as they are: never take them
     * from users.
     *
     * @param database must send locking reads to the primary, and give connections outside the
     *     application's transactions
     * @param id a unique column: an integer, a text or a UUID
     * @param number a column that allows NULL or has a {@linkplain Builder#placeholder
     *     placeholder}; a text gets the formatted number, and an integer the bare one
     */
    public static Builder of(DataSource database, String table, String id, String number) {
        return new Builder(database, table, id, number);
    }

    /**
     * Has a row numbered now rather than at the next search. Call it after the commit; it does not
     * wait.
     */
    public void committed(Object id) {
        numberer.committed(List.of(checked(id)));
    }

    /**
     * Has a row numbered now, and waits for that. Commit and close your connection first: the
     * numbering needs one.
     *
     * @return empty after the timeout or an interrupt; the row still gets its number later
     * @throws SQLException 02000 if there is no such committed row, 55000 if it is a draft, is held
     *     or does not belong to the sequence, or the error with which the cluster or the database
     *     refuses its number
     */
    public Optional<Numbered> await(Object id, Duration timeout) throws SQLException {
        Document row = numberer.await(checked(id), timeout);
        if (row != null && !row.isFinal()) {
            throw new SQLException(
                    "%s %s does not fulfil the condition of where, so its number is not from the sequence %s"
                            .formatted(rows.name(), id, rows.sequence()),
                    "55000");
        }
        return Optional.ofNullable(row).map(DocumentNumberer::numbered);
    }

    private Object checked(Object id) {
        Object typed = rows.id(requireNonNull(id, "id").toString());
        if (typed == null) {
            throw new IllegalArgumentException(
                    id + " does not have the type of the ids of " + rows.name());
        }
        return typed;
    }

    private static Numbered numbered(Document row) {
        return new Numbered(row.id(), requireNonNull(row.number()), row.series(), row.date(), null);
    }

    /** Completes the work that is due, for ten seconds at most, and stops the threads. */
    @Override
    public void close() {
        workers.close();
        cluster.close();
    }

    /** The optional columns and settings. Not thread-safe. */
    public static final class Builder {
        private final DataSource source;
        private final String table;
        private final String id;
        private final String number;
        private final Properties login = new Properties();
        private String key = TableDescription.DEFAULT_KEY;
        private @Nullable String placeholder;
        private @Nullable String series;
        private @Nullable String date;
        private boolean setsDate;
        private @Nullable ZoneId timestampZone;
        private String where = "1 = 1";
        private String when = "1 = 1";
        private @Nullable String orderBy;
        private @Nullable String touch;
        private Duration interval = Duration.ofMinutes(1);
        private @Nullable Listener listener;

        private Builder(DataSource source, String table, String id, String number) {
            this.source = requireNonNull(source, "database");
            this.table = requireNonNull(table, "table");
            this.id = requireNonNull(id, "id");
            this.number = requireNonNull(number, "number");
        }

        /**
         * The column with the UUID that each row gets when it is inserted, and that says which
         * document it is. It may be the id. By default it is {@code nextval_key}, which {@code
         * nextval attach} adds.
         */
        public Builder keyColumn(String column) {
            key = requireNonNull(column, "column");
            return this;
        }

        /**
         * The value that stands for no number beside NULL, such as {@code ""}, {@code "/"} or
         * {@code "0"}.
         */
        public Builder placeholder(String value) {
            placeholder = requireNonNull(value, "value");
            return this;
        }

        /**
         * The SQL condition for the rows of this sequence, such as {@code kind = 'invoice'}, if the
         * table has other rows too.
         */
        public Builder where(String condition) {
            where = requireNonNull(condition, "condition");
            return this;
        }

        /**
         * The zone of the timestamps in the date's column and the touch column, if they have no
         * offset. Such dates require it, unless the sequence's time zone is UTC. For the touch
         * column, the default is UTC.
         */
        public Builder timestampZone(ZoneId zone) {
            timestampZone = requireNonNull(zone, "zone");
            return this;
        }

        /**
         * The timestamp column, such as {@code updated_at}, that gets the current time when the row
         * gets its number. Caches that depend on it then show the number.
         */
        public Builder touchColumn(String column) {
            touch = requireNonNull(column, "column");
            return this;
        }

        /** The column with the series, for a sequence WITH SERIES. */
        public Builder series(String column) {
            series = requireNonNull(column, "column");
            return this;
        }

        /**
         * The column whose day selects the period, and fills the format: a date, a timestamp or an
         * ISO text. A timestamp becomes a day in the TIME ZONE of the sequence, which must then
         * have one.
         */
        public Builder date(String column) {
            date = requireNonNull(column, "column");
            setsDate = false;
            return this;
        }

        /**
         * As {@link #date}, but a row in which it is NULL gets today's date in the sequence's time
         * zone. The column must not be a timestamp.
         */
        public Builder dateOrToday(String column) {
            date = requireNonNull(column, "column");
            setsDate = true;
            return this;
        }

        /**
         * The SQL condition for a row that needs a number, such as {@code finalized_at IS NOT
         * NULL}. It must hold in all later states of the row. By default, all rows need a number.
         */
        public Builder when(String condition) {
            when = requireNonNull(condition, "condition");
            return this;
        }

        /**
         * The columns that order the waiting rows of one date, oldest first. By default, an integer
         * id. Any other id comes after a column such as {@code created_at}, if the table has one.
         */
        public Builder orderBy(String columns) {
            orderBy = requireNonNull(columns, "columns");
            return this;
        }

        /**
         * How often to search for rows and open numbers that no instance has completed. By default,
         * each minute.
         */
        public Builder searchInterval(Duration time) {
            if (time.compareTo(Duration.ofMillis(10)) < 0
                    || time.compareTo(Duration.ofDays(1)) > 0) {
                throw new IllegalArgumentException(
                        "the search interval must be from 10 ms to one day, but is " + time);
            }
            interval = time;
            return this;
        }

        /** The listener, which every instance of the application needs. */
        public Builder listener(Listener numbered) {
            listener = requireNonNull(numbered, "numbered");
            return this;
        }

        /**
         * The credentials for the cluster, if the URL has none. For a password that changes, set
         * {@code user} and {@code passwordFile} in the URL instead.
         */
        public Builder login(String user, String password) {
            login.setProperty("user", user);
            login.setProperty("password", password);
            return this;
        }

        /**
         * Checks the table, and starts to number its rows. The cluster need not be reachable.
         *
         * @param url the cluster's JDBC URL, which names the sequence's schema
         * @param sequence folded to lower case unless it is in double quotes
         * @throws SQLException if the database is unreachable, or a column is missing or has an
         *     unsuitable type
         */
        public DocumentNumberer start(String url, String sequence) throws SQLException {
            if (!UrlConnector.isOfCluster(url)) {
                throw new SQLException("the cluster's URL must be " + UrlConnector.FORMS, "08001");
            } else if (!sequence.startsWith("\"") && sequence.contains(".")) {
                throw new SQLException(
                        "the sequence's name "
                                + sequence
                                + " contains a dot; put the schema into the URL, or the name in double quotes",
                        "42602");
            }
            ConnectionUrl unused = ConnectionUrl.parse(url, login);
            Connections connections = Connections.of(source);
            TableDescription description =
                    new JdbcColumns(
                                    table,
                                    id,
                                    key,
                                    number,
                                    placeholder,
                                    series,
                                    date,
                                    setsDate,
                                    timestampZone,
                                    where,
                                    when,
                                    orderBy,
                                    touch)
                            .describe(connections, SequenceName.of("", sequence, table));
            return new DocumentNumberer(
                    new UrlConnector(new NextvalDriver(), url, (Properties) login.clone()),
                    new SqlTable(connections, description, description.shape()::createStatement),
                    listener,
                    interval);
        }
    }
}
