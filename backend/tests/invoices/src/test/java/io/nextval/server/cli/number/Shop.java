package io.nextval.server.cli.number;

import io.nextval.server.cli.Launcher;
import io.nextval.server.cli.terminal.Streams;
import io.nextval.testkit.SourceTree;
import io.nextval.testkit.Sql;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Reader;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/** A database with a table of invoices, a sequence with the database's name, and a table file. */
record Shop(Servers servers, String name, Path file) {
    static final Path ROOT = SourceTree.ROOT;
    static final Path FILES =
            ROOT.resolve("backend/tests/invoices/src/test/resources/io/nextval/server/cli/number");

    /** What a command has printed. */
    record Outcome(int code, String text) {}

    static Shop create(Servers servers, String name) throws IOException, SQLException {
        return create(servers, name, "WITH SERIES PER YEAR FORMAT 'INV-{YYYY}-{N}'");
    }

    static Shop create(Servers servers, String name, String options)
            throws IOException, SQLException {
        Sql.execute(servers.database("postgres"), "CREATE DATABASE " + name);
        Sql.execute(servers.cluster(), "CREATE SEQUENCE " + name + " WITH ACCOUNTS " + options);
        Shop shop = new Shop(servers, name, servers.directory().resolve(name + ".table"));
        shop.execute(Files.readString(FILES.resolve("schema.sql")));
        Files.writeString(
                shop.file,
                Files.readString(FILES.resolve("invoice.table"))
                        .replace(
                                "localhost:5432/shop",
                                "127.0.0.1:" + servers.relay().port() + "/" + name)
                        .replace("public.invoices", name));
        return shop;
    }

    void edit(String text, String replacement) throws IOException {
        Files.writeString(file, Files.readString(file).replace(text, replacement));
    }

    void execute(String sql) throws SQLException {
        Sql.execute(servers.database(name), sql);
    }

    /** Commits invoices in one transaction. */
    void insert(String tenant, String date, int count) throws SQLException {
        execute(
                "INSERT INTO invoice (tenant, customer, issued_on) SELECT '%s', 'c', '%s' FROM generate_series(1, %d)"
                        .formatted(tenant, date, count));
    }

    /** Returns the numbers in the order of the ids; an empty text stands for NULL. */
    List<String> codes() throws SQLException {
        return Sql.rows(servers.database(name), "SELECT code FROM invoice ORDER BY id");
    }

    /** Returns the number of accounts in each state, as in {@code settled|3}. */
    List<String> accounts() throws SQLException {
        return Sql.rows(
                servers.cluster(),
                "SELECT state, count(*) FROM nextval.numbers WHERE sequence_name = '"
                        + name
                        + "' GROUP BY state ORDER BY state");
    }

    List<String> arguments(String... options) {
        List<String> arguments =
                new ArrayList<>(List.of("number", servers.cluster(), "--table-file=" + file));
        arguments.addAll(List.of(options));
        return arguments;
    }

    /** Runs a command that ends by itself, in this JVM. */
    Outcome run(String... options) {
        return launch(arguments(options));
    }

    static Outcome launch(List<String> arguments) {
        StringWriter text = new StringWriter();
        PrintWriter out = new PrintWriter(text, true);
        int code =
                new Launcher(new Streams(new BufferedReader(Reader.nullReader()), out, out))
                        .run(arguments.toArray(String[]::new));
        return new Outcome(code, text.toString());
    }
}
