package io.nextval.server.cli.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.server.config.NodeConfig;
import io.nextval.server.fixtures.ThreeNodes;
import io.nextval.testkit.Sql;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** Each way to copy or recover a sequence keeps it strict, ordered or cached. */
@Timeout(120)
@Tag("thorough")
final class BackupKindsIT {
    private static final String KINDS =
            "SELECT name, strictness FROM nextval.sequences ORDER BY name";
    private static final String OPTIONS =
            "SELECT name, strictness, cache, start_value, status FROM nextval.sequences ORDER BY name";

    @TempDir private Path directory = Path.of("");

    enum Loader {
        CONSOLE,
        IMPORT,
        RESTORE,
        /** Sends the statements as they are, as psql does. */
        PLAIN;

        /** Returns what the command has printed. */
        String load(Path dump, String url) throws IOException, SQLException {
            if (this == PLAIN) {
                for (String line : Files.readAllLines(dump)) {
                    if (!line.startsWith("--")) {
                        Sql.execute(url, line);
                    }
                }
                return "";
            }
            Run run =
                    switch (this) {
                        case CONSOLE -> Run.of("sql", url, "-q", "-f", dump.toString());
                        case IMPORT -> Run.of("import", "--from=" + dump, "--to=" + url);
                        default -> Run.of("restore", url, "--dump=" + dump);
                    };
            return run.done().out() + run.err();
        }
    }

    /** Returns a cluster whose leader is within a block of {@code ids}, after the value 14. */
    private static String source(String name) throws SQLException {
        String url = "jdbc:nextval:mem:kinds-of-" + name;
        for (String sql :
                List.of(
                        "CREATE SEQUENCE fast CACHE 100",
                        "CREATE SEQUENCE plain",
                        "CREATE SEQUENCE ended MAXVALUE 2 CACHE 7 ORDER",
                        "SELECT nextval('ended') FROM generate_series(1, 2)",
                        "CREATE SEQUENCE ids START 10 CACHE 100 ORDER",
                        "COMMENT ON SEQUENCE ids IS 'not CREATE SEQUENCE s CACHE 5 ORDER'")) {
            Sql.execute(url, sql);
        }
        assertThat(Sql.rows(url, KINDS))
                .containsExactly("ended|ordered", "fast|cached", "ids|ordered", "plain|strict");
        assertThat(draw(url, 5)).isEqualTo(14);
        return url;
    }

    /** Draws values of {@code ids} one by one, and returns the last. */
    private static long draw(String url, int count) throws SQLException {
        for (int i = 1; i < count; i++) {
            Sql.next(url, "ids");
        }
        return Sql.next(url, "ids");
    }

    private Path exactDump(String url) {
        Path dump = directory.resolve("dump.sql");
        Run.of("dump", url, "-o", dump.toString(), "--margin=0").done();
        return dump;
    }

    @ParameterizedTest
    @EnumSource
    void aDumpKeepsEachKindAndTheExactPosition(Loader loader) throws Exception {
        String source = source(loader.name());
        String copy = "jdbc:nextval:mem:kinds-copy-" + loader;

        String printed = loader.load(exactDump(source), copy);

        assertThat(Sql.rows(copy, OPTIONS))
                .containsExactly(
                        "ended|ordered|7|1|ready",
                        "fast|cached|100|1|ready",
                        "ids|ordered|100|10|ready",
                        "plain|strict|1|1|ready");
        assertThat(Sql.rows(copy, "SELECT comment FROM nextval.sequences WHERE name = 'ids'"))
                .singleElement()
                .asString()
                .endsWith("not CREATE SEQUENCE s CACHE 5 ORDER");
        assertThat(Sql.next(copy, "ids")).isEqualTo(15);
        assertThat(Sql.failure(copy, "SELECT nextval('ended')").getSQLState()).isEqualTo("2200H");
        assertThat(printed).doesNotContain("CACHE", "leader", "strict");
    }

    @Test
    void anImportFromAClusterKeepsEachKind() throws Exception {
        String source = source("import");
        String copy = "jdbc:nextval:mem:kinds-copy";

        Run.of("import", "--from=" + source, "--to=" + copy, "--margin=0").done();

        assertThat(Sql.rows(copy, KINDS)).isEqualTo(Sql.rows(source, KINDS));
        assertThat(Sql.next(copy, "ids")).isEqualTo(15);
    }

    @ParameterizedTest
    @EnumSource
    void cacheWithOrderIsStrictInADumpOfAnEarlierRelease(Loader loader) throws Exception {
        String copy = "jdbc:nextval:mem:kinds-earlier-" + loader;

        loader.load(earlierDump(), copy);

        assertThat(Sql.rows(copy, KINDS))
                .containsExactly("books|strict", "fast|cached", "kept|strict");
        assertThat(Sql.next(copy, "kept")).isEqualTo(42);
    }

    /** Releases up to 0.2.0 wrote no LOADING and no checksum. */
    @ParameterizedTest
    @EnumSource(names = {"CONSOLE", "IMPORT", "RESTORE"})
    void itIsAlsoStrictWithoutLoading(Loader loader) throws Exception {
        String copy = "jdbc:nextval:mem:kinds-earliest-" + loader;
        String text =
                Files.readString(earlierDump())
                        .replaceAll("; with checksum|; SHA-256 \\w+", "")
                        .replaceAll("(?m)^(CREATE .*) LOADING;", "$1;");

        loader.load(Files.writeString(directory.resolve("dump.sql"), text), copy);

        assertThat(Sql.rows(copy, KINDS)).contains("kept|strict");
    }

    private static Path earlierDump() throws URISyntaxException {
        return Path.of(
                Objects.requireNonNull(BackupKindsIT.class.getResource("dump-of-64fddd07.sql"))
                        .toURI());
    }

    @ParameterizedTest
    @EnumSource(names = {"IMPORT", "RESTORE"})
    void anInterruptedLoadGetsItsKindAndAnExistingSequenceKeepsItsOwn(Loader loader)
            throws Exception {
        Path dump = exactDump(source("repeated-" + loader));
        String copy = "jdbc:nextval:mem:kinds-repeated-" + loader;
        Sql.execute(copy, "CREATE SEQUENCE ids START 15 LOADING");
        Sql.execute(copy, "CREATE SEQUENCE ended MAXVALUE 2");
        Sql.execute(copy, "CREATE SEQUENCE plain CACHE 9 ORDER");

        for (long next = 15; next <= 16; next++) {
            loader.load(dump, copy);

            assertThat(Sql.rows(copy, KINDS))
                    .containsExactly("ended|strict", "fast|cached", "ids|ordered", "plain|ordered");
            assertThat(Sql.next(copy, "ids")).isEqualTo(next);
        }
    }

    /** One entry that the survivor lacks can draw a value, and take a block of 20 more. */
    @Test
    void aRecoverySkipsTheBlockThatTheSurvivorLacks() throws Exception {
        Path data = directory.resolve("data");
        Path survivor = directory.resolve("survivor");
        long issued;
        try (ThreeNodes nodes = new ThreeNodes(data, NodeConfig::asEmbedded)) {
            String url = nodes.url(1);
            Sql.execute(url, "CREATE SEQUENCE ids CACHE 20 ORDER");
            assertThat(draw(url, 5)).isEqualTo(5);
            assertThat(Sql.rows(url, "SELECT last_value FROM ids")).containsExactly("5");
            copy(data.resolve("n1"), survivor);
            issued = draw(url, 21);
        }

        Run.of("recover", "--data=" + survivor, "--margin=1", "--yes").done();

        try (LocalNode node = LocalNode.start(survivor)) {
            assertThat(Sql.rows(node.url(), KINDS)).containsExactly("ids|ordered");
            assertThat(Sql.next(node.url(), "ids")).isGreaterThan(issued).isLessThan(100);
        }
    }

    private static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.toList()) {
                Files.copy(file, to.resolve(from.relativize(file)));
            }
        }
    }
}
