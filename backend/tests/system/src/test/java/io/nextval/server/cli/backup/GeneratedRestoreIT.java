package io.nextval.server.cli.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nextval.server.cli.backup.position.RateNote;
import io.nextval.server.cli.importing.DumpLoader;
import io.nextval.server.cli.importing.DumpScript;
import io.nextval.server.cli.importing.ImportOptions;
import io.nextval.server.cli.importing.Importer;
import io.nextval.server.cli.importing.Outcome;
import io.nextval.server.cli.importing.source.ReadOptions;
import io.nextval.server.cluster.directory.StoppedNode;
import io.nextval.server.command.RecordNodeCommand;
import io.nextval.server.command.value.CounterChoice;
import io.nextval.server.command.value.NodeRecord;
import io.nextval.server.consensus.raft.StoredGroup;
import io.nextval.server.state.GroupState;
import io.nextval.server.state.model.History;
import io.nextval.server.state.model.Model.KnownKey;
import io.nextval.server.state.model.ModelCluster;
import io.nextval.server.state.value.Answer;
import io.nextval.server.state.view.SequenceInfo;
import io.nextval.sql.model.Identifier;
import io.nextval.testkit.Size;
import io.nextval.testkit.Sql;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Takes a generated state through every way back, whole and interrupted, and then once more. The
 * restored cluster must show the same views, know every key, and continue with the same numbers.
 * {@code -Dnextval.seed=S} chooses the state.
 */
@Timeout(300)
@Tag("thorough")
@Tag("sized")
final class GeneratedRestoreIT {

    private static final long SEED = Long.getLong("nextval.seed", 1);
    private static final int SEQUENCES = Integer.getInteger("nextval.sequences", Size.of(50, 100));
    private static final int INTERRUPTIONS = 4;
    private static final ReadOptions ALL =
            new ReadOptions(name -> true, ReadOptions.COLUMN_NAMES, true);
    private static final ImportOptions EXACT = new ImportOptions(0, 0, false);

    private static final List<String> VIEWS =
            List.of(
                    "name, strictness, cache, data_type, start_value, increment, min_value, max_value, cycle, keep_keys, summarize_after, with_series, per, starting_month, time_zone, format, starting_day, format_changes, dates_in_order, closed_before, new_counters_skip, counters, status FROM nextval.sequences",
                    "* FROM nextval.series",
                    "* FROM nextval.numbers",
                    "* FROM nextval.sequence_usage");
    private static final List<String> ACCESS_VIEWS =
            List.of(
                    "name, comment FROM nextval.sequences",
                    "sequencename, sequenceowner FROM pg_sequences",
                    "* FROM nextval.grants",
                    "* FROM nextval.dump_catalog WHERE kind <> 'cluster'");

    @TempDir private static Path shared = Path.of("");
    @TempDir private Path own = Path.of("");

    private static LocalNode source;
    private static GeneratedDocuments documents;
    private static Path dump = Path.of("");
    private static List<KnownKey> keys = List.of();

    /** The next number of each sequence without counters, or the SQLSTATE of its refusal. */
    private static final Map<String, String> NEXT = new TreeMap<>();

    /** A recovery skips one block of these. */
    private static final Set<String> CACHED = new HashSet<>();

    private final SplittableRandom random = new SplittableRandom(SEED);

    @BeforeAll
    static void generate() throws Exception {
        History history = new History(SEED, History.Kind.STORED, SEQUENCES).run(40 * SEQUENCES);
        ModelCluster cluster = history.cluster();
        LocalNode.store(cluster, shared.resolve("source"));
        cluster.submit(
                0,
                new RecordNodeCommand(
                        new NodeRecord("lost", new UUID(1, 1), "127.0.0.1:1", "127.0.0.1", 1, "")));
        LocalNode.store(cluster, shared.resolve("stopped"));
        keys = history.model().keys();
        for (String name : history.names()) {
            SequenceInfo info = cluster.info(name);
            if (info != null && info.counters() == null) {
                Answer next =
                        cluster.group(cluster.owner(name))
                                .counters()
                                .peek(info.id(), CounterChoice.NONE);
                NEXT.put(
                        name,
                        next instanceof Answer.Coded coded
                                ? coded.code()
                                : ((Answer.Rejected) next).sqlState());
                if (info.definition().cache() > 1) {
                    CACHED.add(name);
                }
            }
        }
        source = LocalNode.start(shared.resolve("source"));
        documents = new GeneratedDocuments(source.url(), history.model(), shared);
        dump = dump(0);
        System.out.println(
                "seed "
                        + SEED
                        + ": "
                        + keys.size()
                        + " keys, "
                        + Files.readAllLines(dump).size()
                        + " lines of dump");
        assertThat(keys).hasSizeGreaterThan(SEQUENCES);
        assertSummariesOfEachKind();
    }

    private static void assertSummariesOfEachKind() throws SQLException {
        for (String kind :
                List.of(
                        "series <> ''",
                        "coalesce(series, '') = '' AND period_start IS NULL",
                        "number < last_number",
                        "number > last_number",
                        "date_digest IS NOT NULL",
                        "key_digest IS NOT NULL")) {
            assertThat(
                            Sql.rows(
                                    source.url(),
                                    "SELECT number FROM nextval.numbers WHERE state = 'summarized' AND "
                                            + kind))
                    .as("summaries with %s; choose another seed, or more sequences", kind)
                    .isNotEmpty();
        }
    }

    @AfterAll
    static void stop() {
        source.close();
    }

    private static Path dump(long margin) {
        Path file = shared.resolve("margin-" + margin + ".sql");
        Run.of("dump", source.url(), "-o", file.toString(), "--margin=" + margin).done();
        return file;
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void importsTheDump(boolean interrupted) throws Exception {
        try (LocalNode target = LocalNode.start(own)) {
            for (int i = 0; interrupted && i < INTERRUPTIONS; i++) {
                assertInterrupted(
                        DumpLoader.load(
                                new DumpScript(dump, null),
                                DumpMarks.clusterId(dump, null),
                                Set.of(),
                                List.of(),
                                ALL,
                                breaking(target, i),
                                EXACT),
                        target);
            }
            importTwice(dump.toString(), target, true);
        }
    }

    /** The restore takes the dump's own margin back. */
    @ParameterizedTest
    @ValueSource(longs = {0, 3, Long.MAX_VALUE / 2})
    @Tag("nightly")
    void restoresTheExactPositions(long marginOfDump) throws Exception {
        String file = dump(marginOfDump).toString();
        try (LocalNode target = LocalNode.start(own)) {
            for (int i = 0; i < 2; i++) {
                Run.of("restore", target.url(), "--dump", file, "--margin=0").done();
                assertRestored(target, true);
            }
            assertNextNumbers(target, name -> true);
        }
    }

    /** Ids have a larger margin in the statements than the first line says. */
    @Test
    @Tag("nightly")
    void restoresTheExactPositionsFromTheDefaultMargin() throws Exception {
        String file = own.resolve("default.sql").toString();
        Run.of("dump", source.url(), "-o", file).done();
        try (LocalNode target = LocalNode.start(own.resolve("data"))) {
            Run.of("restore", target.url(), "--dump", file, "--margin=0").done();
            assertRestored(target, true);
            assertNextNumbers(target, name -> true);
        }
    }

    @Test
    void auditsTheDocuments() throws Exception {
        for (String name : documents.sequences()) {
            List<String> audit =
                    new ArrayList<>(
                            List.of(
                                    "audit",
                                    source.url(),
                                    "--sequence",
                                    Identifier.quoteIfNeeded(name),
                                    "--open-minutes=" + Integer.MAX_VALUE));
            audit.addAll(documents.options(name, ""));
            Run run = Run.of(audit.toArray(String[]::new));
            int expected = documents.datesOutOfOrder(name);
            if (expected == 0) {
                run.done();
            } else {
                assertThat(run.exitCode()).as("%s", run).isEqualTo(1);
                assertThat(run.out()).contains("discrepancies: " + expected + ".");
                assertThat(run.out().lines())
                        .as("%s", run)
                        .filteredOn(line -> line.contains("  date out of order  "))
                        .hasSize(expected);
            }
        }
    }

    /** The documents agree with the accounts, so nothing may change. */
    @Test
    void restoresWithDocuments() throws Exception {
        try (LocalNode target = LocalNode.start(own)) {
            runWithDocuments("restore", target.url(), "--dump", dump(3).toString(), "--margin=0");
            assertSame(target, "* FROM nextval.numbers");
            assertNoKeyGetsAnotherNumber(target, false);
            assertNextNumbers(target, name -> true);
        }
    }

    @Test
    @Tag("nightly")
    void recoversWithDocuments() throws Exception {
        Path data = own.resolve("data");
        copy(shared.resolve("stopped"), data);
        runWithDocuments("recover", "--data", data.toString(), "--margin=0", "--yes");
        try (LocalNode target = LocalNode.start(data)) {
            assertSame(target, "* FROM nextval.numbers");
            assertNoKeyGetsAnotherNumber(target, false);
            assertNextNumbers(target, name -> !CACHED.contains(name));
        }
    }

    /** A counter whose accounts are all forgotten has no documents, which raises a doubt. */
    private static void runWithDocuments(String... command) throws SQLException, IOException {
        List<String> all = new ArrayList<>(List.of(command));
        for (String name : documents.sequences()) {
            String prefix = Identifier.quoteIfNeeded(name) + "=";
            all.addAll(documents.options(name, prefix));
            all.add("--accept=" + prefix + "missing");
        }
        assertThat(all).hasSizeGreaterThan(command.length);
        Run run = Run.of(all.toArray(String[]::new)).done();
        assertThat(run.out() + run.err()).doesNotContain("settled numbers without a document");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Tag("nightly")
    void runsTheDumpAsAScript(boolean interrupted) throws Exception {
        try (LocalNode target = LocalNode.start(own.resolve("data"))) {
            if (interrupted) {
                String text = Files.readString(dump);
                String begun =
                        text.substring(
                                text.indexOf('\n'),
                                text.indexOf(
                                                ";\nALTER SEQUENCE",
                                                random.nextInt(text.length() * 9 / 10))
                                        + 1);
                Run.of(
                                "sql",
                                target.url(),
                                "-q",
                                "-f",
                                Files.writeString(own.resolve("begun.sql"), begun).toString())
                        .done();
                assertNoKeyGetsAnotherNumber(target, true);
            } else {
                Run.of("sql", target.url(), "-q", "-f", dump.toString()).done();
                assertRestored(target, true);
                assertNextNumbers(target, name -> true);
            }
            Run again = Run.of("sql", target.url(), "-q", "-f", dump.toString());
            assertThat(again.exitCode()).isNotZero();
            assertThat(again.err()).contains("nextval import --from " + dump);
            importTwice(dump.toString(), target, true);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Tag("nightly")
    void importsTheRunningCluster(boolean interrupted) throws Exception {
        try (LocalNode target = LocalNode.start(own)) {
            for (int i = 0; interrupted && i < INTERRUPTIONS; i++) {
                try (Connection from = DriverManager.getConnection(source.url());
                        Connection to = breaking(target, i).get()) {
                    assertInterrupted(Importer.run(from, List.of(), ALL, to, EXACT), target);
                } catch (SQLException e) {
                    assertThat(e.getSQLState())
                            .as("lost while the accounts were compared")
                            .isEqualTo("08006");
                }
            }
            importTwice(source.url(), target, false);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Tag("nightly")
    void recoversTheDataDirectory(boolean interrupted) throws Exception {
        Path data = own.resolve("data");
        copy(shared.resolve("stopped"), data);
        if (interrupted) {
            try (StoppedNode stopped = StoppedNode.open(data)) {
                assertThatThrownBy(
                                () ->
                                        stopped.exchange(
                                                (raft, clusterId) -> {
                                                    new StoredGroup(raft, clusterId, 0)
                                                            .create(
                                                                    "n1",
                                                                    stopped.address(),
                                                                    GroupState.empty(0));
                                                    throw new IOException(
                                                            "No space left on device");
                                                }))
                        .hasMessageContaining("run the same command again");
            }
        }
        Run.of("recover", "--data", data.toString(), "--margin=0", "--yes").done();
        assertThat(Run.of("recover", "--data", data.toString(), "--yes").err())
                .contains("needs no recovery");
        try (LocalNode target = LocalNode.start(data)) {
            assertRestored(target, true);
            assertNextNumbers(target, name -> !CACHED.contains(name));
        }
    }

    @Test
    @Tag("nightly")
    void aMarginKeepsEveryKeyAndAccount() throws Exception {
        try (LocalNode target = LocalNode.start(own)) {
            String file = dump(3).toString();
            for (int i = 0; i < 2; i++) {
                Run.of("import", "--from", file, "--to", target.url(), "--margin=2").done();

                assertSame(target, "* FROM nextval.numbers WHERE state <> 'skipped'");
                assertSame(target, "name, status, closed_before FROM nextval.sequences");
                assertNoKeyGetsAnotherNumber(target, false);
            }
        }
    }

    /** Each attempt gets further: the first ends among the users, and the last among the keys. */
    private BreakingConnections breaking(LocalNode target, int attempt) {
        return BreakingConnections.lostAfter(
                target.url(),
                1
                        + random.nextInt(
                                attempt == 0 ? 8 : 2 * attempt * SEQUENCES,
                                attempt == 0 ? 9 : 2 * (attempt + 1) * SEQUENCES));
    }

    private static void assertInterrupted(List<Outcome> outcomes, LocalNode target)
            throws SQLException {
        assertThat(outcomes).anyMatch(outcome -> outcome.kind() == Outcome.Kind.FAILED);
        assertNoKeyGetsAnotherNumber(target, true);
    }

    private static void importTwice(String from, LocalNode target, boolean withAccess)
            throws SQLException {
        for (int i = 0; i < 2; i++) {
            Run run = Run.of("import", "--from", from, "--to", target.url(), "--margin=0");
            assertThat(
                            run.out()
                                    .lines()
                                    .map(line -> line.replaceAll(" +", " "))
                                    .filter(line -> line.contains("| failed")))
                    .isEmpty();
            assertThat(run.done().out()).doesNotContain("--with-privileges");
            assertRestored(target, withAccess);
        }
        assertNextNumbers(target, name -> true);
    }

    private static void assertNextNumbers(LocalNode target, Predicate<String> which)
            throws SQLException {
        try (Connection connection = DriverManager.getConnection(target.url());
                PreparedStatement peek = connection.prepareStatement("SELECT peekcode(?)")) {
            for (String name : NEXT.keySet().stream().filter(which).toList()) {
                peek.setString(1, Identifier.quoteIfNeeded(name));
                assertThat(result(peek))
                        .as("the next number of %s", name)
                        .isEqualTo(NEXT.get(name));
            }
        }
    }

    private static void assertRestored(LocalNode target, boolean withAccess) throws SQLException {
        for (String view :
                withAccess
                        ? Stream.concat(VIEWS.stream(), ACCESS_VIEWS.stream()).toList()
                        : VIEWS) {
            assertSame(target, view);
        }
        assertNoKeyGetsAnotherNumber(target, false);
    }

    private static void assertSame(LocalNode target, String view) throws SQLException {
        List<String> expected = Sql.rows(source.url(), "SELECT " + view);
        // A restore may begin a comment with the note of a rate.
        String note = Pattern.quote(RateNote.START) + "[^\\]]*\\] ?";
        List<String> restored =
                Sql.rows(target.url(), "SELECT " + view).stream()
                        .map(row -> row.replaceFirst(note, ""))
                        .toList();
        assertThat(
                        restored.stream()
                                .filter(row -> !expected.contains(row))
                                .map(row -> "+ " + row)
                                .toList())
                .as(
                        "%s, instead of %s",
                        view, expected.stream().filter(row -> !restored.contains(row)).toList())
                .isEmpty();
        assertThat(restored).as(view).containsExactlyInAnyOrderElementsOf(expected);
    }

    /**
     * Draws with every key again. While a load is unfinished, the cluster may refuse instead, and a
     * key may still have the date of its account, so only its number is compared.
     */
    private static void assertNoKeyGetsAnotherNumber(LocalNode target, boolean mayRefuse)
            throws SQLException {
        try (Connection connection = DriverManager.getConnection(target.url())) {
            for (KnownKey key : keys) {
                String sql =
                        (mayRefuse ? "SELECT nextval" : "SELECT nextcode")
                                + "(?, key => ?, on_date => '2026-06-01'"
                                + (key.series().isEmpty() ? ")" : ", series => ?)");
                try (PreparedStatement draw = connection.prepareStatement(sql)) {
                    draw.setString(1, Identifier.quoteIfNeeded(key.sequence()));
                    draw.setString(2, key.key());
                    if (!key.series().isEmpty()) {
                        draw.setString(3, key.series());
                    }
                    assertThat(result(draw))
                            .as("%s", key)
                            .isIn(
                                    mayRefuse
                                            ? List.of(
                                                    Long.toString(key.number()),
                                                    "55000",
                                                    "54000",
                                                    "42P01")
                                            : List.of(key.code()));
                }
            }
        }
    }

    private static String result(PreparedStatement query) {
        try (ResultSet row = query.executeQuery()) {
            assertThat(row.next()).isTrue();
            return row.getString(1);
        } catch (SQLException e) {
            return e.getSQLState();
        }
    }

    private static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.toList()) {
                Files.copy(
                        file,
                        to.resolve(from.relativize(file).toString()),
                        StandardCopyOption.COPY_ATTRIBUTES);
            }
        }
    }
}
