package io.nextval.server.cli.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.server.config.NodeConfig;
import io.nextval.server.fixtures.ThreeNodes;
import io.nextval.testkit.Sql;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** No command guesses a margin that people would see, or that uses up a sequence. */
@Timeout(120)
final class MissingMarginIT {
    private static final Pattern OPTION = Pattern.compile("--margin '?([\\w.*]+=\\d+)");

    private static final List<LocalNode> nodes = new ArrayList<>();
    private static String old = "";
    private static String fresh = "";

    @TempDir private Path own = Path.of("");
    private Invoices app = new Invoices(Path.of(""));

    @BeforeAll
    static void start(@TempDir Path shared) throws Exception {
        nodes.add(LocalNode.start(shared.resolve("old")));
        nodes.add(LocalNode.start(shared.resolve("fresh")));
        old = nodes.get(0).url();
        fresh = nodes.get(1).url();
    }

    @AfterAll
    static void stop() {
        nodes.forEach(LocalNode::close);
    }

    @BeforeEach
    void empty() throws SQLException {
        Invoices.dropAll(old, fresh);
        app = new Invoices(own);
    }

    private static void createOneOfEachKind(String url) {
        StoredState.run(
                url,
                "CREATE SEQUENCE orders",
                "CREATE SEQUENCE ended MAXVALUE 2 FORMAT 'E{N}'",
                "SELECT nextval('ended') FROM generate_series(1, 2)",
                "CREATE SEQUENCE formatted FORMAT 'INV-{N}'",
                "CREATE SEQUENCE accounted WITH ACCOUNTS",
                "CREATE SEQUENCE serial WITH SERIES",
                "CREATE SEQUENCE small AS smallint",
                "CREATE SEQUENCE keyed",
                "SELECT number_for('keyed', 'k')",
                "CREATE SEQUENCE tickets MAXVALUE 10000",
                "SELECT nextval('tickets') FROM generate_series(1, 6000)");
    }

    /** Returns the options that a refusal suggests. */
    private static String[] suggested(Run refused) {
        assertThat(refused.exitCode()).as(refused.out() + refused.err()).isEqualTo(1);
        return OPTION.matcher(refused.err())
                .results()
                .map(option -> "--margin=" + option.group(1))
                .toArray(String[]::new);
    }

    private static void assertAsksForEachKind(String[] options) {
        assertThat(options)
                .extracting(option -> option.split("=", -1)[1])
                .containsExactlyInAnyOrder(
                        "public.formatted",
                        "public.accounted",
                        "public.serial",
                        "public.keyed",
                        "public.small",
                        "public.tickets");
    }

    @ParameterizedTest
    @ValueSource(strings = {"restore", "dry run", "import", "sql"})
    void aLoadStopsBeforeItsFirstChangeAndNamesAllOptionsAtOnce(String way) throws Exception {
        createOneOfEachKind(old);
        app.dump(old);

        Run refused =
                switch (way) {
                    case "restore" -> app.restore(fresh);
                    case "dry run" -> app.restore(fresh, "--dry-run");
                    case "import" -> Run.of("import", "--from", app.dumpFile(), "--to", fresh);
                    default -> Run.of("sql", fresh, "-f", app.dumpFile());
                };

        String[] options = suggested(refused);
        assertAsksForEachKind(options);
        assertThat(refused.err()).contains("4,000 values left");
        assertThat(refused.err().lines())
                .filteredOn(line -> line.startsWith("  --margin"))
                .hasSize(6);
        assertThat(Sql.rows(fresh, "SELECT name FROM nextval.sequences")).isEmpty();

        app.restore(fresh, options).done();
        assertThat(Sql.next(fresh, "formatted")).isEqualTo(10_001);
        assertThat(Sql.next(fresh, "orders")).isEqualTo(10_000_001);
    }

    @Test
    void oneOptionCoversManySequencesAndLeavesIdsTheirDefault() throws Exception {
        StoredState.run(
                old, "CREATE SEQUENCE orders", "CREATE SEQUENCE few MAXVALUE 5000 FORMAT 'F{N}'");
        for (int i = 0; i < 30; i++) {
            StoredState.run(old, "CREATE SEQUENCE s" + i + " FORMAT 'S{N}'");
        }
        app.dump(old);

        assertThat(suggested(app.restore(fresh)))
                .containsExactly("--margin=public.few=2500", "--margin=*=10000");
        app.restore(fresh, "--margin=*=10000", "--margin=s1=5").done();

        assertThat(Sql.next(fresh, "s0")).isEqualTo(10_001);
        assertThat(Sql.next(fresh, "s1")).isEqualTo(6);
        assertThat(Sql.next(fresh, "orders")).isEqualTo(10_000_001);
    }

    @ParameterizedTest
    @ValueSource(strings = {"import --from=%2$s --to=%1$s", "sql %s -f %s"})
    void aMarginOfTheDumpCountsUntilTheRateOutgrowsIt(String command) throws Exception {
        StoredState.run(
                old,
                "CREATE SEQUENCE busy FORMAT 'B{N}'",
                "SELECT nextval('busy') FROM generate_series(1, 8000)");
        String[] load = command.formatted(fresh, app.dumpFile()).split(" ", -1);

        Run.of("dump", old, "-o", app.dumpFile(), "--margin=2000").done();
        assertThat(suggested(Run.of(load))).containsExactly("--margin=public.busy=16000");

        Run.of("dump", old, "-o", app.dumpFile(), "--margin=20000").done();
        Run.of(load).done();
        assertThat(Sql.next(fresh, "busy")).isEqualTo(28_001);
    }

    /** Its header promises these two ways. */
    @ParameterizedTest
    @ValueSource(strings = {"import --from=%2$s --to=%1$s", "sql %s -f %s"})
    void aDumpOfAnEarlierReleaseStillLoads(String command) throws Exception {
        Path dump = own.resolve("earlier.sql");
        try (InputStream text = MissingMarginIT.class.getResourceAsStream("dump-of-115272bc.sql")) {
            Files.copy(text, dump);
        }

        Run load = Run.of(command.formatted(fresh, dump).split(" ", -1)).done();

        assertThat(Sql.rows(fresh, "SELECT state FROM nextval.numbers")).contains("settled");
        assertThat(load.err())
                .containsIgnoringCase("before clients resume")
                .contains("--margin public.");
    }

    @Test
    void documentsNeedAMarginOnlyIfRowsAreLost() throws Exception {
        StoredState.run(old, Invoices.CREATE, "CREATE SEQUENCE orders");
        app.issue(old, "acme", "2026-05-01");
        app.dump(old);

        assertThat(suggested(app.restore(fresh, app.documents(true), "--lost-rows")))
                .containsExactly("--margin=public.inv=10000");
        app.restore(fresh, app.documents(true)).done();
    }

    @Test
    void asksOnlyForTheSequencesThatItLoads() throws Exception {
        createOneOfEachKind(old);
        app.dump(old);

        app.restore(fresh, "--include=orders").done();
        Run.of("import", "--from", app.dumpFile(), "--to", fresh, "--include=orders").done();
        StoredState.run(old, "DROP SEQUENCE orders");
        app.restore(old).done();
    }

    @Test
    void aRecoveryStopsBeforeItsFirstChange() throws Exception {
        try (ThreeNodes three = new ThreeNodes(own, NodeConfig::asEmbedded)) {
            createOneOfEachKind("jdbc:nextval://" + three.node(1).clientAddress());
        }
        String[] recover = {"recover", "--data=" + own.resolve("n1"), "--yes"};

        String[] options = suggested(Run.of(recover));

        assertAsksForEachKind(options);
        Run.of(Stream.concat(Stream.of(recover), Stream.of(options)).toArray(String[]::new)).done();
    }
}
