package io.nextval.server.cli.attach;

import static org.assertj.core.api.Assertions.assertThat;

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
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** An empty database, and the cluster with a schema of the same name. */
record Site(String name, String database, String cluster, Path directory) {
    static final String YEARLY = "--sequence-options=PER YEAR FORMAT 'INV-{YYYY}-{N}'";
    static final String IMMEDIATE = "--accept-begin-immediate";

    /** The options that describe the table {@code invoice}, followed by further ones. */
    String[] invoice(String... more) {
        List<String> options =
                new ArrayList<>(
                        List.of(
                                "--database=" + database,
                                "--table=" + name + ".invoices=invoice",
                                "--number-column=code",
                                "--series-column=tenant",
                                "--date-column=issued_on"));
        options.addAll(List.of(more));
        return options.toArray(String[]::new);
    }

    /** The options that describe the table {@code outbox}, followed by further ones. */
    String[] outbox(String... more) {
        Stream<String> described =
                Stream.of(
                        "--database=" + database,
                        "--table=" + name + ".events=outbox",
                        "--number-column=number");
        return Stream.concat(described, Stream.of(more)).toArray(String[]::new);
    }

    /** Attaches {@code outbox} as an event log, writes its table file, and expects no finding. */
    String applyLog(String... more) {
        List<String> options =
                new ArrayList<>(List.of("--event-log", "--apply", "--write-table-file=" + file()));
        options.addAll(List.of(more));
        return run(0, "attach", outbox(options.toArray(String[]::new)));
    }

    /** Expects a finding for {@code outbox} as an event log, and returns the findings. */
    String refusedLog(String... more) {
        List<String> options = new ArrayList<>(List.of("--event-log", "--apply"));
        options.addAll(List.of(more));
        String output = run(1, "attach", outbox(options.toArray(String[]::new)));
        assertThat(output).contains("Nothing was changed");
        return section(output, "Findings");
    }

    Path file() {
        return directory.resolve(name + ".table");
    }

    /** Attaches {@code invoice}, writes its table file, and expects no finding. */
    String apply(String... more) {
        List<String> options = new ArrayList<>(List.of("--apply", "--write-table-file=" + file()));
        options.addAll(List.of(more));
        return run(0, "attach", invoice(options.toArray(String[]::new)));
    }

    /**
     * Creates {@code invoice} with the key column and the triggers that release 0.7.0 has printed
     * for {@link #asIn070}.
     */
    void loadTriggersOf070() throws IOException, SQLException {
        String product = database.split(":", -1)[1].replace("mariadb", "mysql");
        Path script =
                SourceTree.ROOT.resolve(
                        "backend/tests/invoices/src/test/resources/guards/0.7.0-"
                                + product
                                + ".sql");
        execute(
                AttachFixture.table(
                        "invoice", "code varchar(40) NOT NULL DEFAULT '', kind varchar(9)"));
        runScript(Files.readString(script).strip().replace("shop.invoices", name + ".invoices"));
    }

    /** The options for the table of {@link #loadTriggersOf070}, followed by further ones. */
    String[] asIn070(String... more) {
        Stream<String> described =
                Stream.of(
                        invoice(
                                YEARLY,
                                "--placeholder=''",
                                "--where=kind = 'sale'",
                                "--when=status <> 'l''essai'"));
        return Stream.concat(described, Stream.of(more))
                .map(each -> each.replace("=tenant", "=lower(tenant)"))
                .toArray(String[]::new);
    }

    /** Writes the migration to a file, and returns it; an empty text if the table lacks nothing. */
    String migration(String... options) throws IOException {
        Path script = Files.createTempFile(directory, name, ".sql");
        Result result =
                attempt(
                        "attach",
                        Stream.concat(Stream.of(options), Stream.of("--migration-file=" + script))
                                .toArray(String[]::new));
        assertThat(result.code).as(result.text).isBetween(0, 1);
        return Files.readString(script);
    }

    /** Numbers the due rows of the table file, and expects that its checks warn of nothing. */
    void number() {
        assertThat(run(0, "number", "--table-file=" + file(), "--dry-run"))
                .doesNotContain("WARNING");
        run(0, "number", "--table-file=" + file(), "--once");
    }

    /**
     * Draws for a row as a release before 0.9.0 does, and perhaps stores and settles the number.
     */
    void drawWithoutKey(int id, String tenant, String day, boolean completes) throws SQLException {
        String arguments =
                "'%s.invoices', series => '%s', key => 'invoice.code@shop:%d'"
                        .formatted(name, tenant, id);
        String code =
                Sql.rows(cluster, "SELECT nextcode(%s, on_date => '%s')".formatted(arguments, day))
                        .get(0);
        if (completes) {
            execute("UPDATE invoice SET code = '%s' WHERE id = %d".formatted(code, id));
            Sql.execute(cluster, "SELECT settle(" + arguments + ")");
        }
    }

    /** Runs the audit of this table and of its siblings. */
    String audit(int exitCode, Site... siblings) {
        return run(
                exitCode,
                "audit",
                Stream.concat(Stream.of(this), Stream.of(siblings))
                        .map(Site::option)
                        .toArray(String[]::new));
    }

    /** Dumps the cluster, and plans its restore into an empty one with these options. */
    String planRestore(int exitCode, String... options) {
        Path dump = directory.resolve(name + ".dump.sql");
        run(0, "dump", "-o", dump.toString());
        Stream<String> plan = Stream.of("--dump=" + dump, "--margin=*=1000", "--dry-run");
        return new Site(name, database, "jdbc:nextval:mem:" + name, directory)
                .run(
                        exitCode,
                        "restore",
                        Stream.concat(plan, Stream.of(options)).toArray(String[]::new));
    }

    String option() {
        return "--table-file=" + file();
    }

    /** Inserts the old invoices of a tenant with these numbers. Each id is the next one. */
    void insertOld(String tenant, int... numbers) throws SQLException {
        for (int number : numbers) {
            insert(tenant, "'INV-2026-" + number + "'");
        }
    }

    /** Inserts an invoice of acme without a number. */
    void insertDue() throws SQLException {
        insert("acme", "NULL");
    }

    private void insert(String tenant, String code) throws SQLException {
        execute(
                "INSERT INTO invoice (id, tenant, status, issued_on, code) VALUES (%s, '%s', 'open', '2026-01-02', %s)"
                        .formatted(
                                rows("SELECT coalesce(max(id), 0) + 1 FROM invoice").get(0),
                                tenant,
                                code));
    }

    record Result(int code, String text) {}

    String run(int exitCode, String command, String... options) {
        Result result = attempt(command, options);
        assertThat(result.code)
                .as("%s", result.text.replaceAll("(?s)== Migration\n.*?\n== ", "== "))
                .isEqualTo(exitCode);
        return result.text;
    }

    /**
     * Runs a command. For {@code attach}, it asks for the statements, and accepts SQLite's rule.
     */
    Result attempt(String command, String... options) {
        Stream<String> more =
                command.equals("attach") ? Stream.of("--show-sql", IMMEDIATE) : Stream.empty();
        return launch(command, Stream.concat(Stream.of(options), more).toArray(String[]::new));
    }

    /** Runs a command with only these options. */
    Result launch(String command, String... options) {
        List<String> arguments = new ArrayList<>(List.of(command, cluster));
        arguments.addAll(List.of(options));
        StringWriter text = new StringWriter();
        PrintWriter out = new PrintWriter(text, true);
        int code =
                new Launcher(new Streams(new BufferedReader(Reader.nullReader()), out, out))
                        .run(arguments.toArray(String[]::new));
        return new Result(code, text.toString());
    }

    static String section(String output, String title) {
        assertThat(output).contains("== " + title + "\n");
        String rest = output.substring(output.indexOf("== " + title + "\n") + title.length() + 4);
        return rest.split("\n\n(== |Nothing |The table |The findings )", 2)[0];
    }

    /** Runs printed SQL in the way that the manual gives for Django. */
    void runScript(String script) throws SQLException {
        execute(
                List.of(script.split("\n\n", -1)).stream()
                        .filter(sql -> !sql.startsWith("DELIMITER"))
                        .toArray(String[]::new));
    }

    /** Runs the statements in one session. */
    void execute(String... statements) throws SQLException {
        try (Connection connection = DriverManager.getConnection(database);
                Statement statement = connection.createStatement()) {
            for (String sql : statements) {
                statement.execute(sql);
            }
        }
    }

    List<String> rows(String sql) throws SQLException {
        return Sql.rows(database, sql);
    }

    List<String> codes() throws SQLException {
        return rows("SELECT code FROM invoice ORDER BY id");
    }

    /** Each as {@code series|first|last}. */
    List<String> takenOver() throws SQLException {
        return Sql.rows(
                cluster,
                "SELECT series, number, last_number FROM nextval.numbers WHERE sequence_schema = '%s' AND reason = 'taken over by nextval attach' ORDER BY series, period_start, number"
                        .formatted(name));
    }
}
