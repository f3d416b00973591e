package io.nextval.server.endpoint.postgres;

import static io.nextval.server.endpoint.postgres.Message.FLUSH;
import static io.nextval.server.endpoint.postgres.Message.SYNC;
import static io.nextval.server.endpoint.postgres.Message.bind;
import static io.nextval.server.endpoint.postgres.Message.describe;
import static io.nextval.server.endpoint.postgres.Message.execute;
import static io.nextval.server.endpoint.postgres.Message.parse;
import static io.nextval.server.endpoint.postgres.Message.query;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.server.config.SecurityConfig;
import io.nextval.server.postgres.SharedPostgres;
import io.nextval.testkit.SourceTree;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Sends the same messages to PostgreSQL and to Nextval, and compares the answers: message types,
 * SQLSTATEs, command tags, parameter and column types, and the transaction status.
 */
@Timeout(300)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class ProtocolComparisonIT {
    private static final long SEED = Long.getLong("nextval.seed", 2026);
    private static final int SEQUENCES = Integer.getInteger("nextval.sequences", 500);
    private static final int INT8 = 20;

    private final SharedPostgres postgres = SharedPostgres.lease();
    private final PostgresNode node;

    ProtocolComparisonIT(@TempDir Path directory) throws IOException, InterruptedException {
        node = PostgresNode.start(directory, SecurityConfig.TRUST);
        for (String name :
                List.of("s", "t", "unused", "counted", "paged", "exhausted MAXVALUE 2 START 2")) {
            same(query("CREATE SEQUENCE " + name));
        }
        same(query("SELECT nextval('exhausted')"));
    }

    @AfterAll
    void stop() throws IOException {
        node.close();
        postgres.close();
    }

    @Test
    void randomSequencesGetTheSameAnswers() throws IOException {
        Random random = new Random(SEED);
        List<String> differences = new ArrayList<>();
        Set<String> states = new TreeSet<>();
        int count = 0;
        try (WireSession there = new WireSession(postgres.port());
                WireSession here = new WireSession(node.port())) {
            for (int i = 0; i < SEQUENCES; i++) {
                List<Message> messages = RandomMessages.of(random);
                count += messages.size();
                List<String> expected = there.exchange(messages);
                List<String> actual =
                        here.exchange(messages).stream()
                                .map(ProtocolComparisonIT::withoutIntendedDifferences)
                                .toList();
                Pattern.compile("ERROR (\\w{5})")
                        .matcher(expected.toString())
                        .results()
                        .forEach(error -> states.add(error.group(1)));
                int first = Arrays.mismatch(expected.toArray(), actual.toArray());
                if (first >= 0 && !usesPortalOfFailedBind(actual, first)) {
                    differences.add(
                            String.join("\n", expected.subList(0, first + 1))
                                    + "\nbut Nextval: "
                                    + actual.get(first)
                                    + "\n");
                }
                for (WireSession session : List.of(there, here)) {
                    session.exchange(List.of(query("ROLLBACK"), query("DISCARD ALL")));
                }
            }
        }
        System.out.printf(
                "compared %d sequences with %d messages; SQLSTATEs %s%n", SEQUENCES, count, states);
        assertThat(differences).as("seed %d", SEED).isEmpty();
        assertThat(states).hasSizeGreaterThan(12);
    }

    /** The values are compared, so a number that was drawn for a skipped statement shows. */
    @Test
    void pipelinesLeaveNoGapAfterAnError() throws IOException {
        String draw = "SELECT nextval('piped')";
        same(query("CREATE SEQUENCE piped MAXVALUE 700"));
        List<Message> odd =
                List.of(
                        bind("", "none"),
                        bind("", "a", "extra"),
                        bind("", "b", "nothing"),
                        bind("", "a").padded(),
                        execute("", 0),
                        execute("x", 0),
                        parse("", "SELECT 1"),
                        parse("", "SELEC"),
                        Message.close('S', "a"),
                        Message.describe('S', "a"),
                        bind("", "a", List.of(), List.of(), List.of(1)));
        Random random = new Random(SEED);
        String answers = "";
        while (!answers.contains("2200H")) {
            List<Message> messages =
                    new ArrayList<>(
                            List.of(parse("a", draw), parse("b", "SELECT nextval($1::text)")));
            List<Message> each =
                    List.of(
                                    List.of(bind("", "a")),
                                    List.of(bind("", "b", "piped")),
                                    List.of(
                                            parse("", draw),
                                            bind("", ""),
                                            Message.describe('P', "")))
                            .get(random.nextInt(3));
            int rowsMax = random.nextInt(3);
            for (int i = 0; i < 12; i++) {
                messages.addAll(each);
                messages.add(execute("", rowsMax));
            }
            messages.add(
                    8 + random.nextInt(messages.size() - 8), odd.get(random.nextInt(odd.size())));
            messages.addAll(List.of(SYNC, query("SELECT currval('piped')")));
            answers = same(messages.toArray(Message[]::new));
        }
    }

    /** PostgreSQL keeps half of such a portal until the failed transaction ends. */
    private static boolean usesPortalOfFailedBind(List<String> answers, int at) {
        Matcher use =
                Pattern.compile("(?:E|D P) (\"\\w*\").* -> E ERROR 34000").matcher(answers.get(at));
        return use.matches()
                && answers.subList(0, at).stream().anyMatch(line -> line.endsWith("Z E"))
                && answers.subList(0, at).stream()
                        .anyMatch(
                                line ->
                                        line.startsWith("B " + use.group(1))
                                                && line.contains("-> E ERROR"));
    }

    private static String withoutIntendedDifferences(String answers) {
        return answers.replace("T nextval:20:0, E ERROR 42P01", "E ERROR 42P01")
                .replace("N WARNING 01000, ", "");
    }

    @Test
    void anErrorIsSentWithoutSync() throws IOException {
        assertThat(same(query("SELECT 1"), parse("", "SELEC 1"), describe('S', ""), FLUSH))
                .contains("E ERROR 42601");
    }

    @Test
    void aSyntaxErrorInAnyStatementOfAQueryDrawsNothing() throws IOException {
        assertThat(
                        same(
                                query("SELECT nextval('unused'); SELEC 1"),
                                query("SELECT currval('unused')")))
                .contains("E ERROR 55000");
    }

    @Test
    void portalsEndWithTheirTransaction() throws IOException {
        Message three = parse("a", "SELECT nextval('paged') FROM generate_series(1, 3)");
        same(
                three,
                bind("x", "a"),
                execute("x", 2),
                execute("x", 1),
                execute("x", 1),
                execute("x", 0),
                SYNC,
                execute("x", 0),
                SYNC);
        same(
                query("BEGIN"),
                three,
                bind("x", "a"),
                execute("x", 1),
                SYNC,
                bind("x", "a"),
                SYNC,
                execute("x", 0),
                SYNC,
                query("COMMIT"),
                execute("x", 0),
                SYNC);
        same(
                parse("", "SELECT nextval('counted')"),
                bind("", ""),
                execute("", 1),
                execute("", 1),
                SYNC);
    }

    @Test
    void onlyAPortalFromAfterTheFailureEndsAFailedTransaction() throws IOException {
        String answers =
                same(
                        query("BEGIN"),
                        parse("a", "ROLLBACK"),
                        bind("x", "a"),
                        parse("", "SELEC"),
                        SYNC,
                        execute("x", 0),
                        SYNC,
                        bind("y", "a"),
                        execute("y", 0),
                        SYNC);
        assertThat(answers).contains("E ERROR 25P02", "C ROLLBACK");
    }

    @Test
    void aBareParameterKeepsItsType() throws IOException {
        same(
                parse("", "SELECT $1", INT8),
                describe('S', ""),
                bind("", "", List.of(), List.of(new byte[] {'7'}), List.of(1)),
                execute("", 0),
                SYNC);
        same(
                parse("", "SELECT $2::int8", INT8),
                describe('S', ""),
                bind("", "", "1", "2"),
                execute("", 0),
                SYNC);
        same(parse("", "SELECT 1", 0), SYNC, parse("", "SELECT $99999999::int8"), SYNC);
    }

    @Test
    void aFunctionCallIsAnsweredWithoutSync() throws IOException {
        try (WireSession session = new WireSession(node.port())) {
            assertThat(
                            session.exchange(
                                    List.of(Message.of('F', 1, (short) 0, (short) 0, (short) 0))))
                    .singleElement()
                    .asString()
                    .endsWith("E ERROR 0A000, Z I");
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "PREPARE p AS SELECT nextval('counted'); EXECUTE p; execute P; DEALLOCATE p; EXECUTE p",
                "PREPARE \"P\" (bigint, text) AS SELECT $2, $1; EXECUTE \"P\" (-5, 'it''s'); EXECUTE \"P\" (NULL, E'a\\tb')",
                "PREPARE p (text) AS SELECT $1; EXECUTE p ('007'::int); EXECUTE p (007); EXECUTE p (1 + 2); EXECUTE p ('a' || 'b')",
                "PREPARE p (text) AS SELECT $1; EXECUTE p ('A0EEBC999C0B4EF8BB6D6BB9BD380A11'::uuid)",
                "PREPARE p (int) AS SELECT $1; EXECUTE p (nextval('counted')); EXECUTE p (3000000000)",
                "PREPARE p AS SELECT nextval($1); EXECUTE p ('counted'); EXECUTE p ('counted', 1)",
                "PREPARE p AS SELECT 1; PREPARE p AS SELECT 2",
                "PREPARE p (nothing) AS SELECT 1",
                "SELECT nextval('counted') LIMIT 0; SELECT nextval('counted') FROM generate_series(1, 9) LIMIT 2; SELECT nextval('counted') FETCH FIRST 5 ROWS ONLY",
                "SET application_name = 'shop'; SELECT 1"
            })
    void aQueryGetsTheSameRows(String sql) throws IOException {
        same(query(sql));
    }

    @Test
    void executeWorksInTheExtendedProtocol() throws IOException {
        same(
                parse("", "PREPARE p (int8) AS SELECT $1 AS n"),
                bind("", ""),
                execute("", 0),
                parse("e", "EXECUTE p (4)"),
                describe('S', "e"),
                bind("", "e"),
                describe('P', ""),
                execute("", 0),
                SYNC,
                parse("a", "SELECT 5"),
                SYNC,
                query("EXECUTE a"),
                bind("", "p", "6"),
                execute("", 0),
                SYNC);
    }

    @Test
    void aVeryLongQueryIsAnswered() throws IOException {
        same(query("DEALLOCATE ALL;".repeat(30_000)));
    }

    /** Each differs on purpose, and the manual says so. */
    @Test
    void theIntendedDifferencesAreInTheManual() throws IOException {
        Map<String, List<Message>> intended =
                Map.of(
                        "looked up at Execute",
                        List.of(parse("", "SELECT nextval('nowhere')"), SYNC),
                        "not `regclass`",
                        List.of(parse("", "SELECT nextval($1)"), describe('S', ""), SYNC),
                        "bounds of `generate_series`",
                        List.of(
                                parse("", "SELECT nextval('s') FROM generate_series(1, $1)"),
                                describe('S', ""),
                                SYNC),
                        "does not undo SET",
                        List.of(query("BEGIN; SET lock_timeout = 5; ROLLBACK; SHOW lock_timeout")),
                        "Savepoint names are not checked",
                        List.of(query("BEGIN; ROLLBACK TO nowhere")),
                        "checked at Parse",
                        List.of(parse("", "SET lock_timeout = 'soon'"), SYNC),
                        "DDL in a transaction block gets a warning",
                        List.of(query("BEGIN; CREATE SEQUENCE IF NOT EXISTS s")),
                        "A Bind that fails leaves no portal",
                        List.of(
                                query("BEGIN"),
                                parse("", "SELECT $1::int8"),
                                bind("x", "", "?"),
                                SYNC,
                                execute("x", 0),
                                SYNC),
                        "stays UTF8",
                        List.of(query("SET client_encoding = 'LATIN1'")),
                        "drawn at the first Execute",
                        List.of(
                                query("SELECT setval('t', 1); BEGIN"),
                                parse("", "SELECT nextval('t') FROM generate_series(1, 9)"),
                                bind("", ""),
                                execute("", 1),
                                SYNC,
                                query("SELECT nextval('t')")));
        String manual =
                Files.readString(SourceTree.DOCS.resolve("develop/postgres.md"))
                        .replaceAll("\\s+", " ");
        for (Map.Entry<String, List<Message>> difference : intended.entrySet()) {
            assertThat(answers(node.port(), difference.getValue()))
                    .isNotEqualTo(answers(postgres.port(), difference.getValue()));
            assertThat(manual).contains(difference.getKey());
        }
    }

    /** Compares the values of the rows too. */
    private String same(Message... messages) throws IOException {
        String answers = answers(node.port(), List.of(messages));
        assertThat(answers).isEqualTo(answers(postgres.port(), List.of(messages)));
        return answers;
    }

    private static String answers(int port, List<Message> messages) throws IOException {
        try (WireSession session = new WireSession(port)) {
            return String.join("\n", session.showingValues().exchange(messages));
        }
    }
}
