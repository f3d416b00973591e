package io.nextval.server.cli.backup;

import static org.assertj.core.api.Assertions.assertThat;

import static java.util.Objects.requireNonNull;

import io.nextval.server.config.NodeConfig;
import io.nextval.server.fixtures.ThreeNodes;
import io.nextval.testkit.Sql;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * {@code nextval restore} and {@code nextval recover} with the documents that were stored after a
 * backup.
 */
@Timeout(240)
final class RestoreIT {
    /** In the dump, acme has 26-1 (settled), 26-2 (open) and 26-3 (open), and idle has 26-1. */
    private static final String DOCUMENTS =
            """
            series,code,key
            acme,26-1,a1
            acme,26-2,a2
            acme,26-4,a4
            acme,26-7,a7
            idle,26-1,i1
            later,26-1,l1
            """;

    @TempDir private static Path shared = Path.of("");
    @TempDir private Path own = Path.of("");
    private static Path dump = Path.of("");

    @BeforeAll
    static void backUp() throws Exception {
        try (LocalNode source = LocalNode.start(shared.resolve("source"))) {
            fill(source.url());
            dump = shared.resolve("dump.sql");
            Run.of("dump", source.url(), "-o", dump.toString()).done();
        }
    }

    private static void fill(String url) {
        StoredState.run(
                url,
                "CREATE SEQUENCE inv WITH ACCOUNTS WITH SERIES PER YEAR FORMAT '{YY}-{N}'",
                draw("acme", "a1"),
                draw("acme", "a2"),
                draw("acme", "a3"),
                draw("idle", "i1"),
                "SELECT settle('inv', key => ARRAY['a1', 'i1'], series => ARRAY['acme', 'idle'])",
                "CREATE SEQUENCE builds",
                "SELECT number_for('builds', 'b1')",
                "CREATE SEQUENCE quiet",
                "CREATE SEQUENCE busy",
                "SELECT nextval('busy') FROM generate_series(1, 30000)");
    }

    private static String draw(String series, String key) {
        return "SELECT nextcode('inv', series => '%s', on_date => '2026-05-01', key => '%s')"
                .formatted(series, key);
    }

    private String documents(String sequence, String rows) throws IOException {
        return "--documents="
                + sequence
                + "="
                + Files.writeString(
                        Files.createTempDirectory(own, "rows").resolve(sequence + ".csv"), rows);
    }

    private static Run restore(String url, Path from, String... options) {
        return Run.of(
                Stream.concat(
                                Stream.of("restore", url, "--dump", from.toString()),
                                Stream.of(options))
                        .toArray(String[]::new));
    }

    private static String one(String url, String sql) throws SQLException {
        return Sql.rows(url, sql).get(0);
    }

    @Test
    void continuesAfterTheDocumentsAndSkipsAMarginElsewhere() throws Exception {
        try (LocalNode target = LocalNode.start(own.resolve("data"))) {
            String url = target.url();
            String[] options = {
                documents("inv", DOCUMENTS), documents("builds", "key,number\nb1,1\nb3,3\n")
            };
            assertThat(restore(url, dump, options[0], "--dry-run", "--margin=*=1000").done().out())
                    .contains("public.inv follows its documents");
            assertThat(
                            restore(
                                            url,
                                            dump,
                                            documents("builds", "number\n2\n"),
                                            "--dry-run",
                                            "--margin=*=1000")
                                    .done()
                                    .out())
                    .contains("would get a second number");
            assertThat(Sql.rows(url, "SELECT name FROM nextval.sequences")).isEmpty();

            assertThat(restore(url, dump, options).done().out())
                    .contains("estimated: public.busy skips 10,000,000 values");
            restore(url, dump, options).done();
            assertThat(Sql.next(url, "busy")).isEqualTo(10_030_001);
            assertThat(Sql.next(url, "quiet")).isEqualTo(10_000_001);
            assertThat(one(url, "SELECT number_for('builds', 'b3')")).isEqualTo("3");
            assertThat(Sql.next(url, "builds")).isEqualTo(4);
            assertContinuesAfterTheDocuments(url);
        }
    }

    @Test
    void aNameCannotAddALineToTheOutput() throws Exception {
        try (LocalNode node = LocalNode.start(own.resolve("data"));
                LocalNode target = LocalNode.start(own.resolve("target"))) {
            String url = node.url();
            String name = "\"a\nForged\u001b[2J\"";
            Path odd = own.resolve("odd.sql");
            StoredState.run(
                    url,
                    "CREATE SEQUENCE " + name + " INCREMENT 50",
                    "CREATE SEQUENCE \"c\nForged\" MAXVALUE 5",
                    "CREATE SEQUENCE \"b\nForged\" WITH ACCOUNTS",
                    "SELECT nextval('" + name + "')");
            Run dumped = Run.of("dump", url, "-o", odd.toString(), "--margin", "100").done();
            assertThat(Sql.rows(url, "SELECT last_value FROM " + name)).containsExactly("1");
            url = target.url();

            for (Run run :
                    List.of(
                            dumped,
                            Run.of("import", "--from", odd.toString(), "--to", url, "--dry-run")
                                    .done(),
                            restore(url, odd),
                            restore(
                                    url,
                                    odd,
                                    "--margin=100",
                                    documents("\"b\nForged\"", "number,key\n1,k\n1,l\n")),
                            restore(url, odd, "--margin=100").done())) {
                assertThat(run.out() + run.err())
                        .contains("Forged")
                        .doesNotContain("\nForged", "\u001b");
            }
        }
    }

    @Test
    void aDocumentKeepsItsKeyAfterHibernateHasReplacedItsVoidNumber() throws Exception {
        try (LocalNode node = LocalNode.start(own.resolve("data"))) {
            String url = node.url();
            Path retried = own.resolve("retried.sql");
            StoredState.run(
                    url,
                    "CREATE SEQUENCE s WITH ACCOUNTS",
                    "SELECT number_for('s', 'k')",
                    "SELECT void('s', 1, 'redated')",
                    "SELECT number_for('s', 'k [attempt 2]')");
            Run.of("dump", url, "-o", retried.toString()).done();
            StoredState.run(url, "DROP SEQUENCE s");
            Path rows = Files.writeString(own.resolve("s.csv"), "key,number\nk,2\n");

            restore(url, retried, "--documents=s=" + rows).done();

            Run.of("audit", url, "--sequence=s", "--documents", rows.toString()).done();
            assertThat(Sql.rows(url, "SELECT state, key FROM nextval.numbers ORDER BY number"))
                    .containsExactly("void|k", "settled|k [attempt 2]");
        }
    }

    private void assertContinuesAfterTheDocuments(String url) throws Exception {
        assertThat(
                        Sql.rows(
                                url,
                                "SELECT number, last_number, state, key FROM nextval.numbers WHERE series = 'acme' ORDER BY number"))
                .containsExactly(
                        "1|1|settled|a1",
                        "2|2|settled|a2",
                        "3|3|open|a3",
                        "4|4|settled|a4",
                        "5|6|skipped|",
                        "7|7|settled|a7");
        Run.of(
                        "audit",
                        url,
                        "--sequence=inv",
                        "--documents",
                        Files.writeString(own.resolve("all.csv"), DOCUMENTS).toString())
                .done();
        Map<String, String> codes =
                Map.of(
                        draw("acme", "a3"),
                        "26-3",
                        draw("acme", "a4"),
                        "26-4",
                        draw("acme", "new"),
                        "26-8",
                        draw("idle", "new"),
                        "26-2",
                        draw("later", "new"),
                        "26-2",
                        draw("newest", "new"),
                        "26-1",
                        draw("acme", "next year").replace("2026", "2027"),
                        "27-1");
        for (Map.Entry<String, String> call : codes.entrySet()) {
            assertThat(one(url, call.getKey())).as(call.getKey()).isEqualTo(call.getValue());
        }
    }

    @Test
    void keepsSecretsLaterFormatsAndLatestDates() throws Exception {
        Path backup = own.resolve("backup.sql");
        StringBuilder rows = new StringBuilder("code,on_date\n");
        String next;
        String mistyped;
        try (LocalNode source = LocalNode.start(own.resolve("source"))) {
            Sql.execute(
                    source.url(),
                    "CREATE SEQUENCE t PER YEAR STARTING MONTH 4 DAY 6 FORMAT 'A{YY}-{N}' FORMAT 'B{YY}-{X:5:base32}' FROM '2026-04-06' WITH DATES IN ORDER WITH ACCOUNTS");
            for (String date : List.of("2026-04-05", "2026-04-06", "2026-06-01", "2026-07-01")) {
                if (date.equals("2026-07-01")) {
                    Run.of("dump", source.url(), "-o", backup.toString()).done();
                }
                String code = one(source.url(), "SELECT nextcode('t', on_date => '" + date + "')");
                Sql.execute(source.url(), "SELECT settle('t', code => '" + code + "')");
                rows.append(code).append(',').append(date).append('\n');
            }
            next = one(source.url(), "SELECT peekcode('t', on_date => '2026-07-01')");
            Sql.execute(source.url(), "SELECT advance('t', 5000000, on_date => '2026-07-01')");
            mistyped = one(source.url(), "SELECT peekcode('t', on_date => '2026-07-01')");
        }
        try (LocalNode target = LocalNode.start(own.resolve("data"))) {
            Run typo =
                    restore(
                            target.url(),
                            backup,
                            documents("t", rows + mistyped + ",2026-07-01\n"));
            assertThat(typo.err()).contains(mistyped, "probably mistyped");
            restore(target.url(), backup, documents("t", rows.toString())).done();
            Run.of(
                            "audit",
                            target.url(),
                            "--sequence=t",
                            "--documents",
                            Files.writeString(own.resolve("t.csv"), rows).toString())
                    .done();
            assertThat(
                            Sql.failure(
                                            target.url(),
                                            "SELECT nextcode('t', on_date => '2026-06-30')")
                                    .getMessage())
                    .contains("after 2026-07-01");
            assertThat(one(target.url(), "SELECT nextcode('t', on_date => '2026-07-01')"))
                    .isEqualTo(next);
        }
    }

    @Test
    void recoverTakesTheSameDocuments() throws Exception {
        Path data = own.resolve("n1");
        try (ThreeNodes nodes = new ThreeNodes(own, NodeConfig::asEmbedded)) {
            fill("jdbc:nextval://" + nodes.node(1).clientAddress());
        }
        Run conflict =
                Run.of(
                        "recover",
                        "--data",
                        data.toString(),
                        "--yes",
                        "--margin=*=1000",
                        documents("inv", DOCUMENTS + "acme,26-7,twice\n"));
        assertThat(conflict.exitCode()).isEqualTo(1);
        String repeated = documents("inv", DOCUMENTS + "acme,26-7,a7\n");
        assertThat(
                        Run.of(
                                        "recover",
                                        "--data",
                                        data.toString(),
                                        "--yes",
                                        "--margin=*=1000",
                                        repeated)
                                .err())
                .contains("add --line-items");
        Run.of(
                        "recover",
                        "--data",
                        data.toString(),
                        "--yes",
                        "--margin=50",
                        "--margin=inv=0",
                        "--line-items",
                        repeated)
                .done();
        try (LocalNode target = LocalNode.start(data)) {
            assertThat(Sql.next(target.url(), "quiet")).isEqualTo(51);
            assertContinuesAfterTheDocuments(target.url());
        }
    }

    @Test
    void writesNothingIfTheDocumentsCannotBeRight() throws Exception {
        try (LocalNode target = LocalNode.start(own.resolve("data"))) {
            Map<String, String> refusals =
                    Map.of(
                            DOCUMENTS + "acme,26-7,other\n",
                            "has number 7",
                            DOCUMENTS + "acme,26-3,other\n",
                            "was drawn with the key",
                            DOCUMENTS + "acme,26-8,a7\n",
                            "number 8 of 2026-01-01: the key already has number 7",
                            DOCUMENTS + "acme,26/9,a9\n",
                            "inv.csv:8",
                            DOCUMENTS.replace("idle,26-1,i1\n", ""),
                            "--accept public.inv=missing");
            for (Map.Entry<String, String> refusal : refusals.entrySet()) {
                Run run =
                        restore(
                                target.url(),
                                dump,
                                documents("inv", refusal.getKey()),
                                "--margin=*=1000");
                assertThat(run.exitCode()).isNotZero();
                assertThat(run.err()).contains(refusal.getValue());
            }
            assertThat(restore(target.url(), dump, documents("nothing", DOCUMENTS)).err())
                    .contains("the dump has no sequence public.nothing");
            Path cut =
                    Files.writeString(
                            own.resolve("cut.sql"),
                            Files.readString(dump).replace("public.quiet", "public.quite"));
            assertThat(restore(target.url(), cut).exitCode()).isEqualTo(2);
            assertThat(Sql.rows(target.url(), "SELECT name FROM nextval.sequences")).isEmpty();

            assertThat(restore(target.url(), dump, "--margin=7").done().out())
                    .contains(
                            "warning: check that this margin is enough: public.busy skips 7 values, as --margin says");
            for (String late :
                    List.of(documents("inv", DOCUMENTS), documents("builds", "number\n2\n"))) {
                assertThat(restore(target.url(), dump, late, "--margin=*=1000").err())
                        .contains("nothing was written", "has skipped a margin");
            }
            assertThat(Sql.next(target.url(), "busy")).isEqualTo(30_008);
            assertThat(one(target.url(), draw("acme", "new"))).isEqualTo("26-11");
            assertThat(one(target.url(), draw("newest", "new"))).isEqualTo("26-8");
        }
    }

    @Test
    void importWarnsAboutAMarginBelowTheEstimate() throws Exception {
        try (LocalNode target = LocalNode.start(own.resolve("data"))) {
            assertThat(
                            Run.of(
                                            "import",
                                            "--from",
                                            dump.toString(),
                                            "--to",
                                            target.url(),
                                            "--margin=0")
                                    .done()
                                    .err())
                    .contains("public.busy", "30,000", "nextval restore")
                    .doesNotContain("public.quiet");
        }
    }

    @ParameterizedTest
    @CsvSource({"5b4221f3, 1003", "115272bc, 1100"})
    void restoresTheDumpOfARelease(String release, long next) throws Exception {
        Path file = own.resolve("released.sql");
        try (InputStream in =
                requireNonNull(
                        RestoreIT.class.getResourceAsStream("dump-of-" + release + ".sql"))) {
            Files.copy(in, file);
        }
        try (LocalNode target = LocalNode.start(own.resolve("data"))) {
            String rows = "key,number\norder 1,1000\norder 3,1002\nlater," + next + "\n";
            assertThat(
                            restore(
                                            target.url(),
                                            file,
                                            documents("invoices", rows),
                                            "--margin=*=1000")
                                    .done()
                                    .out())
                    .contains("the dump has no rates");
            assertThat(Sql.next(target.url(), "invoices")).isEqualTo(next + 1);
            assertThat(one(target.url(), "SELECT number_for('invoices', 'later')"))
                    .isEqualTo("" + next);
            assertThat(one(target.url(), "SELECT number_for('invoices', 'order 2')"))
                    .isEqualTo("1001");
            assertThat(Sql.next(target.url(), "orders")).isEqualTo(10_043);
        }
    }
}
