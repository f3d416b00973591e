package io.nextval.server.cli.backup;

import io.nextval.testkit.Sql;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** An application that numbers invoices with the sequence {@code inv}, and exports them. */
final class Invoices {
    static final String CREATE =
            "CREATE SEQUENCE inv WITH SERIES PER YEAR FORMAT 'INV-{YYYY}-{N:4}' WITH ACCOUNTS";

    private final Path directory;
    private final List<String> rows = new ArrayList<>();
    private int keys;

    Invoices(Path directory) {
        this.directory = directory;
    }

    /** Draws a number with a new key, settles it, stores the invoice, and returns its text. */
    String issue(String url, String series, String date) throws SQLException {
        String key = "k" + ++keys;
        String code = draw(url, series, date, key);
        Sql.execute(
                url, "SELECT settle('inv', series => '%s', key => '%s')".formatted(series, key));
        rows.add('"' + series + "\"," + date + "," + code + "," + key);
        return code;
    }

    static String draw(String url, String series, String date, String key) throws SQLException {
        return Sql.rows(
                        url,
                        "SELECT nextcode('inv', series => '%s', on_date => '%s', key => '%s')"
                                .formatted(series, date, key))
                .get(0);
    }

    /** Deletes the invoice that was stored last. */
    void loseLast() {
        rows.remove(rows.size() - 1);
    }

    /** Exports the invoices, and returns the option that names the file. */
    String documents(boolean withKeys) throws IOException {
        String text =
                Stream.concat(Stream.of("series,on_date,code,key"), rows.stream())
                        .map(row -> withKeys ? row : row.substring(0, row.lastIndexOf(',')))
                        .collect(Collectors.joining("\n", "", "\n"));
        return "--documents=inv=" + Files.writeString(directory.resolve("inv.csv"), text);
    }

    String dumpFile() {
        return directory.resolve("dump.sql").toString();
    }

    void dump(String url) {
        Run.of("dump", url, "-o", dumpFile()).done();
    }

    Run restore(String url, String... options) {
        return Run.of(
                Stream.concat(Stream.of("restore", url, "--dump", dumpFile()), Stream.of(options))
                        .toArray(String[]::new));
    }

    static String verdict(Run run) {
        return run.out().substring(run.out().indexOf("Verdict:"));
    }

    static void dropAll(String... urls) throws SQLException {
        for (String url : urls) {
            for (String name :
                    Sql.rows(url, "SELECT schema || '.' || name FROM nextval.sequences")) {
                StoredState.run(
                        url, "ALTER SEQUENCE " + name + " NO PROTECTED", "DROP SEQUENCE " + name);
            }
        }
    }
}
