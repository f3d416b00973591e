package io.nextval.server.cli.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import io.nextval.testkit.Sql;
import io.nextval.timeouts.Timeouts;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** Dumps, imports and reconciliations that must be refused before they change anything. */
@Timeout(120)
@Tag("thorough")
@Tag("nightly")
final class ConflictsIT {
    private final String old = "jdbc:nextval:mem:conflicts-" + UUID.randomUUID();
    private final String here = old + "-here";

    @TempDir private Path directory = Path.of("");

    private static void create(String url, String options, String... keys) throws SQLException {
        Sql.execute(url, "CREATE SEQUENCE s " + options);
        for (String key : keys) {
            Sql.execute(url, "SELECT number_for('s', '" + key + "')");
        }
    }

    private Path dump() {
        Path file = directory.resolve("dump.sql");
        Run.of("dump", old, "-o", file.toString(), "--margin=10").done();
        return file;
    }

    @ParameterizedTest
    @ValueSource(strings = {"CACHE 1", "WITH ACCOUNTS"})
    void anImportDoesNotPutTwoKeysOnOneNumber(String options) throws SQLException {
        create(old, options, "A", "B");
        create(here, options, "X", "Y");

        for (String from : List.of(dump().toString(), old)) {
            Run run = Run.of("import", "--from", from, "--to", here, "--margin=10");
            assertThat(run.exitCode()).as(run.out() + run.err()).isOne();
            assertThat(run.out() + run.err()).contains("number 1", "number 2");
        }
        assertThat(Sql.rows(here, "SELECT number_for('s', 'A')")).containsExactly("3");
    }

    @Test
    void theSameImportTwiceIsNoConflict() throws SQLException {
        create(old, "WITH ACCOUNTS", "A", "B");
        String file = dump().toString();
        Run.of("import", "--from", file, "--to", here).done();
        Sql.execute(here, "SELECT settle('s', 1)");
        Run.of("import", "--from", file, "--to", here).done();
        assertThat(
                        Sql.rows(
                                here,
                                "SELECT number, last_number, state FROM nextval.numbers ORDER BY number"))
                .containsExactly("1|1|settled", "2|2|open", "3|12|skipped");
    }

    @Test
    void aDamagedDumpLoadsNothing() throws Exception {
        create(old, "WITH ACCOUNTS", "A", "B");
        Path file = dump();
        String whole = Files.readString(file);
        List<String> damaged =
                List.of(
                        whole.substring(0, whole.length() / 2),
                        whole.substring(0, whole.lastIndexOf("-- End")),
                        whole.substring(0, whole.length() - 10),
                        whole.substring(whole.indexOf('\n') + 1),
                        whole.replace("START WITH 13", "START WITH 12"),
                        whole.replaceFirst(".* ADD KEYS .*\n", ""));
        for (String text : damaged) {
            assertThat(text).isNotEqualTo(whole);
            Files.writeString(file, text);
            for (Run run :
                    List.of(
                            Run.of("sql", here, "-q", "-f", file.toString()),
                            Run.of("import", "--from", file.toString(), "--to", here))) {
                assertThat(run.exitCode()).as(text + run.err()).isEqualTo(2);
                assertThat(run.err()).containsAnyOf("truncated dump", "damaged");
            }
            assertThat(Sql.rows(here, "SELECT name FROM nextval.sequences")).isEmpty();
        }
        Files.writeString(file, whole.replace("\n", "\r\n"));
        assertThat(Run.of("sql", here, "-q", "-f", file.toString()).done().err())
                .contains("would get a new number");
    }

    /** Runs a command that reads the text from a named pipe, which is its last argument. */
    private Run piped(String text, String... args) throws Exception {
        Path pipe = directory.resolve(UUID.randomUUID().toString());
        assertThat(new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor()).isZero();
        CompletableFuture<Path> writer =
                CompletableFuture.supplyAsync(
                        () -> assertDoesNotThrow(() -> Files.writeString(pipe, text)));
        Run run =
                Run.of(
                        Stream.concat(Stream.of(args), Stream.of(pipe.toString()))
                                .toArray(String[]::new));
        assertThat(writer).as(run.err()).succeedsWithin(Timeouts.scaled(Duration.ofSeconds(30)));
        return run;
    }

    @Test
    void dumpsAndPairsMayComeThroughAPipe() throws Exception {
        create(old, "WITH ACCOUNTS", "A", "B");
        String whole = Files.readString(dump());
        assertThat(
                        piped(
                                        whole.replace("START WITH 13", "START WITH 12"),
                                        "import",
                                        "--to",
                                        here,
                                        "--from")
                                .err())
                .contains("damaged");
        piped(whole, "import", "--to", here, "--from").done();
        piped("C,3\n", "reconcile", here, "--sequence", "s", "--documents").done();
        piped(
                        "CREATE SEQUENCE t START 7;\n",
                        "import",
                        "--margin=0",
                        "--assume-unused",
                        "--to",
                        here,
                        "--from")
                .done();
        assertThat(Sql.rows(here, "SELECT number_for('s', 'C')")).containsExactly("3");
        assertThat(Sql.next(here, "t")).isEqualTo(7);
    }

    @Test
    void reconcileTakesNoSpaceForPartOfAKeyWithoutAWarning() throws Exception {
        create(here, "WITH ACCOUNTS");
        Sql.execute(here, "SELECT advance('s', 50)");

        assertThat(reconcile("number, key\n41, order 1\n42, order 2\n").done().err())
                .contains(
                        ":2: warning: check that this is intended: the key begins or ends with a space",
                        "are left out");
        assertThat(reconcile("number,key\n43,order 3\n44, order 4\n").done().err())
                .contains(":3: warning: ", "counts as part of the key");
        assertThat(reconcile("order 5, 45\n").done().err()).isEmpty();
        assertThat(Sql.rows(here, "SELECT number_for('s', 'order 1')")).containsExactly("41");
        assertThat(Sql.rows(here, "SELECT number_for('s', ' order 4')")).containsExactly("44");
    }

    private Run reconcile(String csv) throws IOException {
        Path file = Files.writeString(directory.resolve("pairs.csv"), csv);
        return Run.of("reconcile", here, "--sequence", "s", "--documents", file.toString());
    }

    @ParameterizedTest
    @ValueSource(strings = {"CACHE 1", "WITH ACCOUNTS"})
    void reconcileLoadsAllPairsOrNone(String options) throws Exception {
        create(old, options, "A", "B");
        Run.of("sql", here, "-q", "-f", dump().toString()).done();

        Map.of(
                        "A,5",
                        "the key already has number 1 in the sequence",
                        "Z,2",
                        options.equals("CACHE 1")
                                ? "the number already has another key"
                                : "was drawn with the key \"B\"",
                        "C,4",
                        "the key already has number 3 in",
                        "D,3",
                        "has number 3 too, with another key",
                        "D,-4",
                        "the sequence starts at 1",
                        "D,13",
                        "would issue this number again")
                .forEach(
                        (row, conflict) -> {
                            Run run = assertDoesNotThrow(() -> reconcile("C,3\n" + row + "\n"));
                            assertThat(run.exitCode()).as(run.err()).isOne();
                            assertThat(run.err()).contains(conflict, "nothing was loaded");
                        });
        assertThat(Sql.rows(here, "SELECT keys FROM nextval.sequence_usage")).containsExactly("2");

        assertThat(reconcile("key,number\nA,1\nC,3\nD,7\n").done().out())
                .contains("loaded: 2; already known: 1");
        assertThat(reconcile("key,number\nA,1\nC,3\nD,7\n").done().out())
                .contains("loaded: 0; already known: 3");
        assertThat(Sql.rows(here, "SELECT number_for('s', 'D')")).containsExactly("7");
        assertThat(Sql.rows(here, "SELECT number_for('s', 'E')")).containsExactly("13");
    }
}
