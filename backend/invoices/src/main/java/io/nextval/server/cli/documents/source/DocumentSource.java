package io.nextval.server.cli.documents.source;

import io.nextval.server.cli.connect.ShownUrl;
import io.nextval.server.cli.connect.SourceDatabase;
import io.nextval.server.cli.documents.cells.BadCell;
import io.nextval.server.cli.tables.PrimaryCheck;
import io.nextval.server.cli.workbook.Container;
import io.nextval.server.config.StartupException;
import io.nextval.server.text.TextFile;

import org.jspecify.annotations.Nullable;

import java.io.BufferedReader;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** Where an application's documents are. */
public interface DocumentSource {
    /** The file or the database, without a password. */
    String name();

    void readInto(SourceRows table) throws IOException;

    /**
     * A CSV file or a workbook.
     *
     * @param sheet null unless the user has selected one
     */
    record File(Path path, @Nullable Charset encoding, @Nullable SheetSelection sheet)
            implements DocumentSource {
        public File(Path path, @Nullable Charset encoding) {
            this(path, encoding, null);
        }

        @Override
        public String name() {
            return sheet == null ? path.toString() : path + "[" + sheet.name() + "]";
        }

        @Override
        public void readInto(SourceRows table) throws IOException {
            if (!Files.isReadable(path) || Files.isDirectory(path)) {
                throw StartupException.usage(
                        "cannot read the file "
                                + ShownUrl.orPath(path.toString())
                                + "; give a CSV or .xlsx file, or a JDBC URL and --query");
            } else if (Container.of(path) != Container.NONE) {
                WorkbookExport.read(path, sheet, table);
                return;
            }
            try (BufferedReader in = TextFile.open(path, encoding)) {
                new CsvExport(table).read(in);
            }
        }
    }

    /** CSV on standard input. */
    record Input(BufferedReader in) implements DocumentSource {
        @Override
        public String name() {
            return "standard input";
        }

        @Override
        public void readInto(SourceRows table) throws IOException {
            new CsvExport(table).read(in);
        }
    }

    /** A query, which runs in a read-only transaction. */
    record Query(SourceDatabase database, String sql) implements DocumentSource {
        private static final int FETCH_ROWS = 5_000;

        @Override
        public String name() {
            return database.shown();
        }

        /** Reads a result. */
        interface Rows {
            void read(ResultSet rows) throws SQLException;
        }

        /** A statement, and the reader of its result. */
        record Reading(String sql, Rows reader) {}

        /** Prepares to read a result, with the connection that the query will use. */
        interface Preparation {
            Reading with(Connection connection) throws SQLException;
        }

        @Override
        public void readInto(SourceRows table) throws IOException {
            run(
                    database,
                    table.needsAllRows(),
                    connection -> new Reading(sql, rows -> read(rows, table)));
        }

        /**
         * @param needsAllRows see {@link PrimaryCheck}
         */
        static void run(SourceDatabase database, boolean needsAllRows, Preparation preparation)
                throws IOException {
            try (Connection connection = database.connect()) {
                connection.setReadOnly(true);
                Reading reading = preparation.with(connection);
                connection.setAutoCommit(false); // pgjdbc streams only within a transaction
                try (Statement query = connection.createStatement()) {
                    if (needsAllRows) {
                        PrimaryCheck.requireAllRows(connection, reading.sql());
                    }
                    // MySQL's driver streams only with this value.
                    query.setFetchSize(
                            connection.getMetaData().getDriverName().startsWith("MySQL")
                                    ? Integer.MIN_VALUE
                                    : FETCH_ROWS);
                    try (ResultSet rows = query.executeQuery(reading.sql())) {
                        reading.reader().read(rows);
                    }
                } finally {
                    connection.rollback(); // some drivers ignore setReadOnly, and commit when they
                    // close
                }
            } catch (SQLException e) {
                throw new StartupException(
                        StartupException.EXIT_USAGE,
                        "the query on "
                                + database.shown()
                                + " failed: "
                                + database.words(e)
                                + " ("
                                + e.getSQLState()
                                + ")"
                                + PrimaryCheck.remedy(e),
                        e);
            }
        }

        /** The values of a query are exact, so none is taken for a spreadsheet's. */
        private static void read(ResultSet rows, SourceRows table) throws SQLException {
            List<String> labels = new ArrayList<>();
            for (int i = 1; i <= rows.getMetaData().getColumnCount(); i++) {
                labels.add(rows.getMetaData().getColumnLabel(i).strip());
            }
            long line = 0;
            try {
                Header header = table.begin(labels, false);
                for (line = 1; rows.next(); line++) {
                    List<String> cells = new ArrayList<>();
                    for (int i = 0; i < labels.size(); i++) {
                        boolean binary =
                                (i == header.key || i == header.series)
                                        && rows.getObject(i + 1) instanceof byte[];
                        cells.add(Objects.requireNonNullElse(rows.getString(i + 1), ""));
                        if (binary && !cells.get(i).matches("\\\\x\\p{XDigit}*")) {
                            throw new BadCell(
                                    "the column "
                                            + labels.get(i)
                                            + " has bytes, which may be a UUID; convert them to the text that the application passes, see docs/reference/key-types.md");
                        }
                    }
                    table.add(cells, line, Query::number);
                }
            } catch (BadCell e) {
                throw table.wrong(line, e);
            }
        }

        static long number(String cell) throws BadCell {
            try {
                return new BigDecimal(cell.strip()).longValueExact();
            } catch (ArithmeticException | NumberFormatException e) {
                throw BadCell.noInteger(cell);
            }
        }
    }
}
