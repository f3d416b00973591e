package io.nextval.server.cli.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.testkit.Sql;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** A dump gives the positions that its statements say, whatever loads it. */
@Timeout(120)
final class DumpMarginIT {
    private static final List<String> NAMES = List.of("orders", "shard", "down", "short");

    private static final List<LocalNode> nodes = new ArrayList<>();
    private static String old = "";
    private static String fresh = "";

    @TempDir private Path own = Path.of("");

    @BeforeAll
    static void start(@TempDir Path shared) throws Exception {
        nodes.add(LocalNode.start(shared.resolve("old")));
        nodes.add(LocalNode.start(shared.resolve("fresh")));
        old = nodes.get(0).url();
        fresh = nodes.get(1).url();
        StoredState.run(
                old,
                "CREATE SEQUENCE orders",
                "SELECT setval('orders', 41)",
                "CREATE SEQUENCE shard INCREMENT 50 START 3",
                "CREATE SEQUENCE down INCREMENT -1",
                "CREATE SEQUENCE short MAXVALUE 500001",
                "SELECT nextval('short') FROM generate_series(1, 200)");
    }

    @AfterAll
    static void stop() {
        nodes.forEach(LocalNode::close);
    }

    @BeforeEach
    void empty() throws SQLException {
        Invoices.dropAll(fresh);
    }

    @ParameterizedTest
    @ValueSource(strings = {"sql", "edited", "import", "restore"})
    void everyLoadSkipsTheDefaultOnce(String way) throws Exception {
        Run load = load(way, dump());

        assertThat(next()).containsExactly(10_000_042L, 10_000_003L, -10_000_001L, 5_199L);
        assertThat(load.err()).doesNotContain("WARNING", "earlier release");
    }

    @ParameterizedTest
    @ValueSource(strings = {"sql", "edited", "import", "restore"})
    void aDumpWithoutAMarginIsAnExactCopy(String way) throws Exception {
        load(way, dump("--margin=0"));

        assertSkipped(0);
    }

    @Test
    void aRestoreQuestionsAnExactCopyAndAddsTheDefaultAfterLostRows() throws Exception {
        Path dump = dump("--margin=0");

        assertThat(Invoices.verdict(load("restore", dump)).lines())
                .anyMatch(line -> line.startsWith("  action: ") && line.contains("orders skips 0"));
        load("restore", dump, "--lost-rows");

        assertThat(Sql.next(fresh, "orders")).isEqualTo(10_000_042);
    }

    @ParameterizedTest
    @CsvSource({"restore, 0, 0", "restore, 7, 7", "import, 0, 1000", "import, 7, 1007"})
    void theMarginOfACommandReplacesTheDefaultOfIds(String way, long given, long skipped)
            throws Exception {
        load(way, dump(), "--margin=" + given);

        assertSkipped(skipped);
    }

    @ParameterizedTest
    @ValueSource(strings = {"sql", "edited", "import", "restore"})
    void aChosenMarginIsALowerLimit(String way) throws Exception {
        load(way, dump("--margin=50000"));

        assertThat(next()).containsExactly(10_000_042L, 10_000_003L, -10_000_001L, 50_201L);
    }

    @ParameterizedTest
    @CsvSource({
        "sql, 1000, ''",
        "sql, 100, ''",
        "sql, 3000, ', as --margin says'",
        "import, 1000, ''",
        "import, 100, ''",
        "import, 3000, ', as --margin says'",
        "restore, 1000, ''",
        "restore, 100, ''",
        "restore, 3000, ', as --margin says'"
    })
    void anEarlierDumpGetsTheMarginOfIdsAndSaysSo(String way, long margin, String words)
            throws Exception {
        Run load = load(way, ofAnEarlierRelease(margin, words));

        assertThat(Sql.next(fresh, "orders")).isEqualTo(10_000_042);
        assertThat(load.out() + load.err())
                .contains(
                        switch (way) {
                            case "sql" -> "public.orders 10,000,000";
                            case "import" -> "gives sequences of ids the default margin";
                            default -> "public.orders skips 10,000,000";
                        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"sql", "import", "restore"})
    void anEarlierDumpWithoutAMarginIsAnExactCopy(String way) throws Exception {
        load(way, ofAnEarlierRelease(0, ""));

        assertThat(Sql.next(fresh, "orders")).isEqualTo(42);
    }

    /** At 200 values an hour, the default for a dump of 10 hours is 20,000. */
    @Test
    void aScriptRefusesAMarginThatItsAgeHasOutgrownAndAnImportRaisesIt() throws Exception {
        Instant taken = Instant.now().minus(Duration.ofHours(10));
        Path dump = edit(dump("--margin=2000"), "taken [^;]+", "taken " + taken);

        Run script = Run.of("sql", fresh, "-f", dump.toString());
        assertThat(script.exitCode()).isEqualTo(1);
        assertThat(script.err()).containsPattern("public.short 20,0\\d\\d\\R").contains("restore");
        assertThat(Sql.rows(fresh, "SELECT name FROM nextval.sequences")).isEmpty();

        load("import", dump);
        assertThat(Sql.next(fresh, "short")).isBetween(20_201L, 20_300L);
        assertThat(Sql.next(fresh, "orders")).isEqualTo(10_000_042);
    }

    private Path dump(String... options) {
        Path file = own.resolve("dump.sql");
        run(List.of("dump", old, "-o", file.toString()), options);
        return file;
    }

    /** Returns a dump in which the sequence of ids skips only the margin of the first line. */
    private Path ofAnEarlierRelease(long margin, String words) throws IOException {
        Path dump = dump("--margin=0");
        edit(
                dump,
                "begin 0 steps further on[^;]*",
                "begin " + margin + " steps further on" + words);
        edit(dump, "(?ms)^CREATE SEQUENCE public.down.*?(?=^CREATE SEQUENCE public.orders)", "");
        edit(dump, "(?ms)^CREATE SEQUENCE public.shard.*?(?=^-- Exact)", "");
        return edit(dump, "START WITH 42", "START WITH " + (42 + margin));
    }

    /** Replaces the first match, and gives the dump a new checksum. */
    private static Path edit(Path dump, String regex, String replacement) throws IOException {
        String text = Files.readString(dump).replaceFirst(regex, replacement);
        try (var file = Files.newBufferedWriter(dump)) {
            ChecksumWriter out = new ChecksumWriter(file);
            out.write(text.substring(0, text.lastIndexOf(DumpMarks.LAST)));
            out.write(DumpMarks.LAST + "edited" + DumpMarks.CHECKSUM + out.checksum() + "\n");
        }
        return dump;
    }

    private Run load(String way, Path dump, String... options) throws IOException {
        if (way.equals("edited")) {
            List<String> lines = Files.readAllLines(dump);
            Files.write(dump, lines.subList(1, lines.size() - 1));
        }
        return run(
                switch (way) {
                    case "restore" -> List.of("restore", fresh, "--dump=" + dump);
                    case "import" -> List.of("import", "--from=" + dump, "--to=" + fresh);
                    default -> List.of("sql", fresh, "-q", "-f", dump.toString());
                },
                options);
    }

    private static Run run(List<String> command, String... options) {
        List<String> all = new ArrayList<>(command);
        all.addAll(List.of(options));
        return Run.of(all.toArray(String[]::new)).done();
    }

    private static void assertSkipped(long margin) throws SQLException {
        assertThat(next()).containsExactly(42 + margin, 3 + 50 * margin, -1 - margin, 201 + margin);
    }

    private static List<Long> next() throws SQLException {
        List<Long> values = new ArrayList<>();
        for (String name : NAMES) {
            values.add(Sql.next(fresh, name));
        }
        return values;
    }
}
