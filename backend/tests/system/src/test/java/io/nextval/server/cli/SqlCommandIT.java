package io.nextval.server.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.server.cli.terminal.Streams;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringReader;
import java.io.StringWriter;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** {@code nextval sql} as scripts use it, on an embedded node. */
@Timeout(240)
final class SqlCommandIT {
    private static final String URL = "jdbc:nextval:mem:sql-command";

    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();
    private boolean terminal;

    @TempDir private Path directory = Path.of("");

    private int run(String input, String... options) {
        out.getBuffer().setLength(0);
        err.getBuffer().setLength(0);
        Streams streams =
                new Streams(
                        new BufferedReader(new StringReader(input)),
                        new PrintWriter(out),
                        new PrintWriter(err),
                        false,
                        false,
                        terminal);
        String[] args = new String[options.length + 2];
        args[0] = "sql";
        args[1] = URL;
        System.arraycopy(options, 0, args, 2, options.length);
        return new Launcher(streams).run(args);
    }

    @Test
    void printsTheResultsOfStatements() {
        assertThat(run("", "-c", "CREATE SEQUENCE c; SELECT nextval('c')", "-c", "SELECT 7 AS n"))
                .isZero();
        assertThat(out.toString())
                .isEqualTo(
                        """
                        CREATE SEQUENCE
                         nextval\s
                        ---------
                               1
                        (1 row)

                         n\s
                        ---
                         7
                        (1 row)

                        """);
        assertThat(err.toString()).isEmpty();
    }

    @Test
    void endsAtTheFirstStatementOfACommandThatFails() {
        assertThat(run("", "-c", "SELECT 1; bad; SELECT 2", "-c", "SELECT 3")).isEqualTo(1);
        assertThat(out.toString()).contains("1").doesNotContain("2").doesNotContain("3");
        assertThat(err.toString()).contains("ERROR:  ").contains("LINE 1: bad\n        ^\n");
    }

    @Test
    void printsOnlyRowsInAMachineReadableFormat() {
        String script = "CREATE SEQUENCE IF NOT EXISTS f; SELECT nextval('f') AS n, 'a,b' AS t;";
        assertThat(run("", "--format", "csv", "-c", script)).isZero();
        assertThat(out.toString()).isEqualTo("n,t\n1,\"a,b\"\n");
        assertThat(run("", "--format=json", "-c", script)).isZero();
        assertThat(out.toString()).isEqualTo("[{\"n\": 2, \"t\": \"a,b\"}]\n");
        assertThat(err.toString()).contains("NOTICE:  relation \"f\" already exists, skipping");
    }

    @Test
    void guardsCsvAgainstFormulasUnlessItIsRaw() {
        String query = "SELECT -5 AS n, '=1+1' AS \"@t\", date '2026-01-31' + 1 AS d";
        assertThat(run("", "--format=csv", "-c", query)).isZero();
        assertThat(out.toString()).isEqualTo("n,'@t,d\n-5,'=1+1,2026-02-01\n");
        assertThat(run("", "--format=raw-csv", "-c", query)).isZero();
        assertThat(out.toString()).isEqualTo("n,@t,d\n-5,=1+1,2026-02-01\n");
    }

    @Test
    void printsTimesAndKeepsQuietWhenAskedTo() {
        assertThat(run("", "-q", "--timing", "-c", "CREATE SEQUENCE quiet")).isZero();
        assertThat(out.toString()).matches("Time: [0-9]+\\.[0-9]{3} ms\\R");
    }

    @Test
    void readsStatementsAndConsoleCommandsFromStandardInput() {
        assertThat(run("\\format csv\nSELECT 1 AS a;\nSELECT\n2 AS a\n;\n\\q\nSELECT 3;")).isZero();
        assertThat(out.toString()).isEqualTo("Output format is csv.\na\n1\na\n2\n");
        assertThat(run("SELECT 1 AS a; \\nope\nSELECT 2 AS b;")).isEqualTo(1);
        assertThat(out.toString()).contains(" a").doesNotContain(" b");
        assertThat(run("", "-f", "-")).isZero();
        assertThat(run("bad;", "-f", "-")).isEqualTo(1);
    }

    @Test
    void stopsOrGoesOnAtAnErrorOfAFile() throws IOException {
        Path file =
                Files.writeString(
                        directory.resolve("a.sql"), "SELECT 1 AS a;\nbad;\n-- c\nSELECT 2 AS b;\n");
        assertThat(run("", "-f", file.toString())).isEqualTo(1);
        assertThat(out.toString()).contains(" a").doesNotContain(" b");
        assertThat(err.toString())
                .contains(file + ":2: ERROR:  ")
                .contains(file + ": 2 statements, 1 failed, ");
        assertThat(run("", "-f", file.toString(), "--on-error=continue")).isEqualTo(1);
        assertThat(out.toString()).contains(" a").contains(" b");
        assertThat(err.toString()).contains(file + ": 3 statements, 1 failed, ");
    }

    @Test
    void readsFilesAsWindowsSavesThem() throws IOException {
        String text = "\uFEFFSELECT 'caf\u00e9' AS a;\r\n";
        for (Charset charset : List.of(StandardCharsets.UTF_8, StandardCharsets.UTF_16LE)) {
            Path file = Files.writeString(directory.resolve("wide.sql"), text, charset);
            assertThat(run("", "--format=csv", "-f", file.toString())).as(err.toString()).isZero();
            assertThat(out.toString()).isEqualTo("a\ncaf\u00e9\n");
            assertThat(run("\\i " + file, "--format=csv")).as(err.toString()).isZero();
        }
    }

    @Test
    void runsNothingOfAFileInAnotherEncodingUnlessItIsTold() throws IOException {
        String text = "SELECT 1 AS a;\nSELECT 'caf\u00e9' AS a;\n";
        Path file =
                Files.writeString(directory.resolve("old.sql"), text, StandardCharsets.ISO_8859_1);
        assertThat(run("", "-f", file.toString())).isEqualTo(2);
        assertThat(out.toString()).isEmpty();
        assertThat(err.toString())
                .startsWith("nextval: " + file + ", line 2, has bytes that are not valid")
                .contains("--encoding windows-1252");
        String[] told = {"--encoding=windows-1252", "--format=csv", "-f", file.toString()};
        assertThat(run("", told)).isZero();
        assertThat(out.toString()).contains("caf\u00e9");
    }

    @Test
    void suggestsImportForADumpOfAnotherDatabase() throws IOException {
        Path file =
                Files.writeString(
                        directory.resolve("dump.sql"),
                        "-- PostgreSQL database dump\nCREATE TABLE a (id int);\nSELECT 1;\n");
        assertThat(run("", "-f", file.toString())).isEqualTo(1);
        assertThat(err.toString())
                .contains("HINT:  this looks like a dump or a script of PostgreSQL.")
                .contains("use nextval import --from " + file);
        for (String own :
                List.of(
                        "bad;",
                        "SELECT setval('absent', 5);",
                        "SELECT pg_catalog.setval('absent', 5);")) {
            assertThat(run(own)).isEqualTo(1);
            assertThat(err.toString()).doesNotContain("HINT:  this looks");
        }
    }

    @Test
    void runsAPostgresDumpOfOneSequenceAsItIs() {
        String dump =
                """
                --
                -- PostgreSQL database dump
                --

                \\restrict k3Y

                SET transaction_timeout = 0;
                SELECT pg_catalog.set_config('search_path', '', false);
                CREATE SEQUENCE public.dumped_id_seq
                    AS integer
                    NO MAXVALUE
                    CACHE 1;
                ALTER SEQUENCE public.dumped_id_seq OWNER TO depot;
                ALTER SEQUENCE public.dumped_id_seq OWNED BY public.dumped.id;
                SELECT pg_catalog.setval('public.dumped_id_seq', 42, true);

                \\unrestrict k3Y

                \\echo loaded
                """;
        assertThat(run(dump, "-q")).as(err.toString()).isZero();
        assertThat(out.toString()).endsWith("loaded\n");
        assertThat(run("SELECT nextval('dumped_id_seq');", "--format=csv")).isZero();
        assertThat(out.toString()).isEqualTo("nextval\n43\n");
        assertThat(run("DROP SEQUENCE dumped_id_seq;")).isZero();
        assertThat(run("\\restrict a\n\\unrestrict b\n")).isEqualTo(1);
        assertThat(run("\\restrict a\n\\echo never\n")).isEqualTo(1);
        assertThat(out.toString()).doesNotContain("never");
    }

    @Test
    void runsWhatSqlPlusRuns() {
        String script =
                """
                -- c;

                \\echo before
                CREATE SEQUENCE plus_a START WITH 1;
                /
                CREATE SEQUENCE plus_b
                /
                SELECT 8
                /
                2 AS half;
                """;
        assertThat(run(script, "--format=csv")).as(err.toString()).isZero();
        assertThat(out.toString()).isEqualTo("before\nhalf\n4\n");
        assertThat(run("DROP SEQUENCE plus_a; DROP SEQUENCE plus_b;")).isZero();
    }

    @Test
    void reportsTheOutcomeOfAFileInteractively() throws IOException {
        Path file = Files.writeString(directory.resolve("b.sql"), "SELECT 1;\n".repeat(3));
        assertThat(run("", "-f", file.toString())).isZero();
        assertThat(err.toString()).isEmpty();
        terminal = true;
        assertThat(run("", "-f", file.toString())).isZero();
        assertThat(err.toString()).contains(file + ": 3 statements, 0 failed, ");
    }
}
