package io.nextval.server.cli.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.server.cli.importing.DumpLoader;
import io.nextval.server.cli.importing.DumpScript;
import io.nextval.server.cli.importing.ImportOptions;
import io.nextval.server.cli.importing.Outcome;
import io.nextval.server.cli.importing.source.ReadOptions;
import io.nextval.testkit.Sql;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.Set;
import java.util.UUID;

/** Imports of closed periods, imports with refused batches, and imports into a cluster in use. */
@Timeout(120)
@Tag("thorough")
@Tag("nightly")
final class UnfinishedLoadIT {

    private static final String YEARLY = "CREATE SEQUENCE inv PER YEAR FORMAT '{YYYY}-{N:4}'";

    private final String old = "jdbc:nextval:mem:old-" + UUID.randomUUID();
    private final String here = "jdbc:nextval:mem:here-" + UUID.randomUUID();

    @TempDir private Path directory = Path.of("");

    private static String code(String url, int year, String key) throws SQLException {
        return Sql.rows(url, draw(year, key)).get(0);
    }

    private static String draw(int year, String key) {
        return "SELECT nextcode('inv', on_date => '" + year + "-06-01', key => '" + key + "')";
    }

    private String dump() {
        String file = directory.resolve("dump.sql").toString();
        Run.of("dump", old, "-o", file, "--margin=0").done();
        return file;
    }

    private void fillAndClose(String create, int keys) throws SQLException {
        Sql.execute(old, create);
        for (int i = 1; i <= keys; i++) {
            code(old, 2024, "old " + i);
            code(old, 2025, "new " + i);
        }
        Sql.execute(old, "ALTER SEQUENCE inv CLOSE BEFORE '2025-01-01'");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aClosedPeriodComesBackClosedWithAllItsKeys(boolean live) throws SQLException {
        fillAndClose(YEARLY, 200);

        Run.of("import", "--from", live ? old : dump(), "--to", here, "--margin=0").done();

        assertThat(Sql.rows(here, "SELECT keys, counters_quota FROM nextval.sequence_usage"))
                .containsExactly("400|default");
        assertThat(code(here, 2025, "old 200")).isEqualTo("2024-0200");
        assertThat(Sql.failure(here, draw(2024, "late")).getMessage()).contains("is closed");
        assertThat(code(here, 2025, "next")).isEqualTo("2025-0201");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRefusedBatchAbandonsNoOtherAndLeavesNoPeriodOpen(boolean exists) throws Exception {
        fillAndClose(YEARLY + " WITH ACCOUNTS", 3);
        if (exists) {
            Sql.execute(here, YEARLY + " WITH ACCOUNTS");
        }
        Path dump = Path.of(dump());
        String first =
                Files.readAllLines(dump).stream()
                        .filter(line -> line.contains("ADD ACCOUNTS"))
                        .findFirst()
                        .orElseThrow();
        BreakingConnections full =
                new BreakingConnections(
                        here,
                        (sql, executed) -> {
                            if (first.equals(sql + ";")) {
                                throw new SQLException("no room for more accounts", "54000");
                            }
                        });

        List<Outcome> outcomes =
                DumpLoader.load(
                        new DumpScript(dump, null),
                        DumpMarks.clusterId(dump, null),
                        Set.of(),
                        List.of(),
                        new ReadOptions(name -> true, ReadOptions.COLUMN_NAMES, true),
                        full,
                        new ImportOptions(0, 0, false));

        assertThat(outcomes).anyMatch(outcome -> outcome.action().startsWith("failed: no room"));
        assertThat(Sql.rows(here, "SELECT closed_before, status FROM nextval.sequences"))
                .containsExactly("2025-01-01|" + (exists ? "ready" : "loading"));
        assertThat(Sql.rows(here, "SELECT keys, accounts FROM nextval.sequence_usage"))
                .containsExactly("6|3");

        Run.of("import", "--from", dump.toString(), "--to", here).done();

        assertThat(Sql.rows(here, "SELECT * FROM nextval.numbers"))
                .isEqualTo(Sql.rows(old, "SELECT * FROM nextval.numbers"));
        assertThat(code(here, 2025, "next")).isEqualTo("2025-0004");
    }

    @Test
    void aPeriodThatOnlyTheClusterHasClosedGetsKeysButNoAccounts() throws SQLException {
        StoredState.run(old, YEARLY + " WITH ACCOUNTS", draw(2024, "a"));
        StoredState.run(
                here, YEARLY + " WITH ACCOUNTS", "ALTER SEQUENCE inv CLOSE BEFORE '2025-01-01'");

        assertThat(Run.of("import", "--from", dump(), "--to", here).done().out())
                .contains("1 left out");

        assertThat(Sql.rows(here, "SELECT keys, accounts FROM nextval.sequence_usage"))
                .containsExactly("1|0");
    }

    @Test
    void aClusterInUseGetsBackNoPrivilegeAndNoUserUnlessAsked() throws SQLException {
        String users =
                "SELECT name, more_statements FROM nextval.dump_catalog WHERE kind <> 'cluster'";
        String grants = "SELECT name, grantee FROM nextval.grants WHERE grantee IN ('bob', 'eve')";
        StoredState.run(
                old,
                "CREATE USER bob PASSWORD 'a long password'",
                "CREATE USER eve PASSWORD 'another password'",
                "GRANT pg_monitor TO bob",
                "GRANT CREATE ON SCHEMA public TO bob",
                "CREATE SEQUENCE fixed WITH SERIES",
                "ALTER SEQUENCE fixed ADVANCE COUNTERS ('acme', NULL, 1, false)",
                "ALTER SEQUENCE fixed QUOTA COUNTERS 0",
                "CREATE SEQUENCE plain",
                "SELECT nextval('plain')",
                "CREATE SEQUENCE gone",
                "GRANT USAGE ON SEQUENCE fixed, plain TO bob",
                "GRANT USAGE ON SEQUENCE gone TO bob, eve");
        List<String> usersBefore = Sql.rows(old, users);
        List<String> grantsBefore = Sql.rows(old, grants);
        String dump = dump();
        StoredState.run(
                old,
                "REVOKE USAGE ON SEQUENCE fixed, plain FROM bob",
                "ALTER SEQUENCE plain START 2",
                "REVOKE pg_monitor FROM bob",
                "REVOKE CREATE ON SCHEMA public FROM bob",
                "DROP SEQUENCE gone",
                "DROP USER eve");
        List<String> usersAfter = Sql.rows(old, users);

        Run script = Run.of("sql", old, "-q", "-f", dump, "--on-error=continue");

        assertThat(script.exitCode()).isEqualTo(1);
        assertThat(script.err()).contains("nothing was loaded", "nextval import --from " + dump);
        assertThat(Sql.rows(old, users)).isEqualTo(usersAfter);
        assertThat(Sql.rows(old, grants)).isEmpty();

        Run run = Run.of("import", "--from", dump, "--to", old).done();

        assertThat(run.out())
                .containsPattern("user eve: .*--with-privileges")
                .containsPattern("3 sequences: .*; users and privileges: 3 not restored");
        assertThat(Sql.rows(old, users)).isEqualTo(usersAfter);
        assertThat(Sql.rows(old, grants)).containsExactly("gone|bob");

        run = Run.of("import", "--from", dump, "--to", old, "--with-privileges").done();

        assertThat(run.out())
                .containsPattern("user eve .*\\| restored")
                .containsPattern("plain: .*gets the owner and privileges of the dump");

        assertThat(Sql.rows(old, users)).isEqualTo(usersBefore);
        assertThat(Sql.rows(old, grants)).isEqualTo(grantsBefore);
    }

    @Test
    void aKeyThatWasReconciledWithAnotherDateThanItsAccountComesBack() throws Exception {
        StoredState.run(
                old, YEARLY + " WITH ACCOUNTS", "SELECT nextval('inv', on_date => '2025-02-03')");
        Path pairs =
                Files.writeString(
                        directory.resolve("pairs.csv"), "key,number,date\nk,1,2025-04-05\n");
        Run.of("reconcile", old, "--sequence", "inv", "--documents", pairs.toString()).done();

        Run.of("import", "--from", dump(), "--to", here).done();

        assertThat(code(here, 2026, "k")).isEqualTo("2025-0001");
    }

    @Test
    void aLoadThatEndedBeforeItsCountersContinues() throws SQLException {
        String create = "CREATE SEQUENCE inv WITH SERIES INCREMENT 10 WITH ACCOUNTS";
        StoredState.run(
                old,
                create,
                "SELECT setval('inv', 5, false, series => 'x')",
                "SELECT nextval('inv', series => 'x')",
                "ALTER SEQUENCE inv NEW COUNTERS SKIP 3");
        StoredState.run(here, create + " LOADING", "ALTER SEQUENCE inv NEW COUNTERS SKIP 3");

        Run.of("import", "--from", dump(), "--to", here).done();

        assertThat(Sql.rows(here, "SELECT nextval('inv', series => 'x')")).containsExactly("15");
    }

    @Test
    void theDumpedClusterIsInUseEvenWithoutSequences() throws SQLException {
        Sql.execute(old, "CREATE USER eve PASSWORD 'another password'");
        String dump = dump();
        Sql.execute(old, "DROP USER eve");

        Run.of("import", "--from", dump, "--to", old).done();

        assertThat(Sql.rows(old, "SELECT name FROM nextval.dump_catalog WHERE kind = 'user'"))
                .isEmpty();
    }

    @Test
    void recreatingASequenceThatHadCountersOrWasOnlySetRaisesANotice() throws SQLException {
        StoredState.run(
                old,
                YEARLY,
                draw(2024, "a"),
                "CREATE SEQUENCE plain",
                "SELECT setval('plain', 50, false)",
                "DROP SEQUENCE inv, plain");
        try (Connection connection = DriverManager.getConnection(old);
                java.sql.Statement statement = connection.createStatement()) {
            statement.execute(YEARLY);
            assertThat(statement.getWarnings().getMessage())
                    .contains("had reached 1", "ADVANCE COUNTERS");
            statement.execute("CREATE SEQUENCE plain");
            assertThat(statement.getWarnings().getMessage()).contains("RESTART WITH 50");
        }
    }
}
