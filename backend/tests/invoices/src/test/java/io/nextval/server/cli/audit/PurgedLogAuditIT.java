package io.nextval.server.cli.audit;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.server.cli.documents.Takeover;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.atomic.AtomicReference;

/** {@code nextval audit} on an event log whose oldest events are deleted. */
@Timeout(120)
final class PurgedLogAuditIT extends EventLogDrill {
    private static final String HOLE = "settled number without a document +%d ";

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void checksWhatRemainsAfterPurgesAtDifferentTimes(boolean summarized) throws Exception {
        addInTurns(4);
        if (summarized) {
            summarize();
        }
        purge(ORDERS, 22);
        assertThat(drill.audit(1)).contains("no table has 7 settled numbers from this one to 22");
        assertThat(drill.audit(0, "--purged-up-to=22")).contains("Not compared: 12 deleted events");
        purge(PAYMENTS, 7);
        assertThat(drill.audit(0, "--purged-up-to=22")).contains("Not compared: 14 deleted events");

        db(PAYMENTS, "UPDATE outbox SET num = 33 WHERE num = 28");
        db(PAYMENTS, "DELETE FROM outbox WHERE num = 40");
        assertThat(drill.audit(1, "--purged-up-to=22"))
                .contains("discrepancies: 3.", "has number 33 too")
                .containsPattern(HOLE.formatted(28))
                .containsPattern(HOLE.formatted(40));
    }

    /** A function of H2, with which a test acts while the audit reads a table. */
    public static final class Meanwhile {
        private static final AtomicReference<@Nullable Executable> ACTION = new AtomicReference<>();

        private Meanwhile() {}

        public static boolean act() throws Throwable {
            Executable action = ACTION.getAndSet(null);
            if (action != null) {
                action.execute();
            }
            return true;
        }
    }

    @Test
    void theLogMayGrowAndBeSummarizedDuringTheAudit() throws Exception {
        addInTurns(1);
        db(PAYMENTS, "CREATE ALIAS meanwhile FOR '" + Meanwhile.class.getName() + ".act'");
        Files.writeString(drill.file(PAYMENTS), "where = meanwhile()", StandardOpenOption.APPEND);
        drill.sql(SUMMARIZE);
        Meanwhile.ACTION.set(
                () -> {
                    add(ORDERS, 3);
                    awaitSummaries();
                });

        assertThat(drill.audit(0)).contains("13 settled", "Documents: 10;");
    }

    @Test
    void invoicesStillNeedTheirOldestRows() throws Exception {
        addInTurns(1);
        purge(ORDERS, 1);
        describe(false);
        assertThat(drill.audit(1)).containsPattern(HOLE.formatted(1));
        assertThat(drill.audit(2, "--purged-up-to=1")).contains("event-log = true");
    }

    @Test
    void aHoleBeforeTheFirstEventOfAnotherTableIsADoubtUntilTheUserResolvesIt() throws Exception {
        addInTurns(3);
        purge(ORDERS, 22);
        db(PAYMENTS, "DELETE FROM outbox WHERE num = 17");

        assertThat(drill.audit(1)).contains("purged or lost", "--purged-up-to");
        assertThat(drill.audit(1, "--purged-up-to=21")).containsPattern(HOLE.formatted(22));
        drill.audit(0, "--purged-up-to=22");
    }

    @Test
    void anEmptyTableExcusesNoHoleInADatabaseThatReusesItsIds() throws Exception {
        add(PAYMENTS, 2);
        add(ORDERS, 6);
        purge(PAYMENTS, 2);
        drill.audit(0);

        db(ORDERS, "DELETE FROM outbox WHERE id > 3");
        assertThat(drill.audit(1)).containsPattern("purged or lost +6 ");
        db(ORDERS, "ALTER TABLE outbox ALTER COLUMN id RESTART WITH 4");
        add(ORDERS, 2);
        assertThat(drill.audit(1)).containsPattern("purged or lost +6 ");
    }

    @Test
    void findsThatADatabaseWasLeftOut() throws Exception {
        addInTurns(2);
        purge(ORDERS, 12);
        purge(PAYMENTS, 12);
        assertThat(
                        drill.runWith(
                                1,
                                "audit",
                                "--table-file=" + drill.file(ORDERS),
                                "--forget",
                                "--purged-up-to=12"))
                .containsPattern(HOLE.formatted(16));
        assertThat(drill.accounts()).hasSize(20);
    }

    @Test
    void theRowsFromBeforeTheTakeoverMayBePurgedToo() throws Exception {
        db(ORDERS, "INSERT INTO outbox (token, num) VALUES (NULL, 1), (NULL, 2)");
        drill.sql("SELECT advance('events', 2, '" + Takeover.REASON + "')");
        addInTurns(1);
        purge(ORDERS, 3);
        drill.audit(0);
    }

    @Test
    void forgetsOnlyWhatPrecedesEveryRemainingEventAndKeepsWhatReadersNeed() throws Exception {
        add(ORDERS, 3);
        drill.sql("SELECT void('events', " + ask("SELECT nextval('events')") + ", 'lost')");
        add(PAYMENTS, 2);
        add(ORDERS, 3);
        summarize();
        purge(ORDERS, 7);
        drill.sql("ALTER SEQUENCE events PROTECTED");
        String refusal = drill.audit(1, "--forget", "--purged-up-to=7");
        drill.sql("ALTER SEQUENCE events NO PROTECTED");
        assertThat(refusal).contains("the audit has passed", "NO PROTECTED");

        drill.audit(0, "--forget", "--purged-up-to=7");

        assertThat(drill.accounts()).containsExactly("4|void|", "5|summarized|");
        drill.audit(0, "--purged-up-to=7");
        assertThat(nextEvent()).isEqualTo(10);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void emptyTablesAreADoubtUntilTheUserResolvesIt(boolean summarized) throws Exception {
        addInTurns(1);
        if (summarized) {
            summarize();
        }
        both("DELETE FROM outbox");
        assertThat(drill.audit(2, "--forget")).contains("--forget needs --purged-up-to");
        assertThat(drill.audit(1))
                .contains("purged or lost", "10 settled numbers", "No table has an event left.");
        assertThat(drill.accounts()).isNotEmpty();

        drill.audit(0, "--forget", "--purged-up-to=10");

        assertThat(drill.accounts()).isEmpty();
        assertThat(ask("SELECT settled('events')")).isEqualTo(10);
        assertThat(nextEvent()).isEqualTo(11);
    }
}
