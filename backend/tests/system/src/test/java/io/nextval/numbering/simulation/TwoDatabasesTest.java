package io.nextval.numbering.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.numbering.Log;
import io.nextval.numbering.ledger.Account;
import io.nextval.numbering.numberer.Backlog.Summary;
import io.nextval.numbering.numberer.Numberer;
import io.nextval.numbering.simulation.KeyedDatabase.Row;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.time.Duration;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** Two databases share a sequence, and the numbering of each sees only its own. */
@Timeout(120)
final class TwoDatabasesTest implements FaultyProcess.Surroundings {
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final VirtualTime time = new VirtualTime(threads);
    private final StateMachine cluster = new StateMachine(time, 0);
    private final KeyedDatabase us = new KeyedDatabase(time, "us");
    private final List<String> usLog = new ArrayList<>();
    private final List<String> euLog = new ArrayList<>();
    private final Numberer usNumberer = start(us, usLog);
    private final Numberer euNumberer = start(new KeyedDatabase(time, "eu"), euLog);
    private final Row row =
            new Row(
                    us.nextPlace("invoice"),
                    new UUID(1, 1),
                    1,
                    "acme",
                    LocalDate.of(2027, 3, 1),
                    true,
                    null);

    /** A constraint rejects the number, so it stays open. */
    @BeforeEach
    void leaveANumberOpen() {
        us.refused.add(row.document());
        us.commit(List.of(row));
        runForAMinute();
        assertThat(cluster.accounts()).singleElement().matches(Account::isOpen);
    }

    @AfterEach
    void stopThreads() {
        time.end();
        threads.shutdownNow();
    }

    @Test
    void anOpenNumberOfAnotherDatabaseRaisesNoAlarm() {
        assertThat(euLog).isEmpty();
        assertThat(euNumberer.summary()).isEqualTo(Summary.EMPTY);
    }

    @Test
    void onlyTheDatabaseThatHasTheRowReportsItsUnusedNumber() {
        us.commit(List.of(row.with("typed by hand")));
        runForAMinute();

        assertThat(usLog)
                .anyMatch(line -> line.contains("stays open, because invoice 1 has the number"));
        assertThat(usNumberer.summary().missing()).isOne();
        assertThat(euLog).isEmpty();
    }

    @Test
    void theWarningAboutADeletedRowPointsToTheAudit() {
        us.delete(row.place());
        runForAMinute();

        assertThat(usLog)
                .last()
                .asString()
                .contains("invoice 1", "has disappeared", "nextval audit");
    }

    private void runForAMinute() {
        time.runUntil(time.now() + KeyedWorld.seconds(60));
    }

    private Numberer start(KeyedDatabase database, List<String> log) {
        FaultyProcess process =
                new FaultyProcess(database.label, this, time, new SplittableRandom(1), () -> {});
        Numberer numberer =
                new Numberer(
                        new KeyedTable(process, database, "invoice", 0),
                        new KeyedLedger(process, cluster, time),
                        null,
                        new Log(message -> log.add(message)),
                        new Numberer.Host(process, process, List::of),
                        Duration.ofSeconds(5));
        numberer.start();
        return numberer;
    }

    @Override
    public int chance(int bound) {
        return -1;
    }

    @Override
    public boolean isClusterDown() {
        return false;
    }

    @Override
    public void trace(String line) {}

    @Override
    public void stepped() {}
}
