package io.nextval.server.cli.backup;

import static io.nextval.server.state.Invoicing.DAY_MILLIS;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.server.command.Command;
import io.nextval.server.command.EndDocumentsCommand.Document;
import io.nextval.server.command.value.CounterChoice;
import io.nextval.server.config.HeapPlan;
import io.nextval.server.consensus.storage.SnapshotPolicy;
import io.nextval.server.state.GroupState;
import io.nextval.server.state.Invoicing;
import io.nextval.server.state.model.History;
import io.nextval.server.state.model.ModelCluster;
import io.nextval.server.state.value.Answer;
import io.nextval.sql.model.Days;
import io.nextval.testkit.Sql;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.io.OutputStream;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/**
 * Drives the state machine through ten years of invoices in simulated time, with 30 days of detail.
 * Each tenant has ten invoices a day on average, and one invoice in 100,000 is void. The budget is
 * the default heap's, scaled by the number of tenants.
 *
 * <p>The full size is {@code -Dyears.tenants=10000}; above 10, use a multiple of 10. With {@code
 * -Dyears.data=DIRECTORY}, the test leaves a node's data directory for the first and the last year
 * there, and starts no node. It also keeps a snapshot of the latest whole year there, from which an
 * interrupted run continues.
 */
@Timeout(value = 8, unit = TimeUnit.HOURS)
@Tag("thorough")
@Tag("nightly")
final class TenYearsIT {
    private static final int TENANTS = Integer.getInteger("years.tenants", 4);
    private static final String DATA = System.getProperty("years.data", "");

    private static final int PER_DAY = 10 * TENANTS;
    private static final int IN_ENTRY = Math.min(PER_DAY, 100);

    /** The days at the end of a year over which the written bytes are counted. */
    private static final int MEASURED_DAYS = 300;

    private static final long BUDGET_BYTES =
            new HeapPlan(2_045L << 20).dataBytes(2) / 10_000 * TENANTS;

    private final List<String> tenants =
            IntStream.range(0, TENANTS).mapToObj(i -> "tenant-" + (10_000 + i)).toList();
    private final ModelCluster cluster = emptyCluster();
    private final int owner = cluster.owner(Invoicing.NAME);
    private final Invoicing group = new Invoicing(cluster.group(owner), BUDGET_BYTES);

    private long invoices;
    private long entriesAtSnapshot;
    private long snapshotBytes;
    private long snapshotsWritten;
    private long logBytesAtSnapshot;

    /**
     * The size of the state at the end of a year, and what the log and the snapshots have written.
     */
    private record Year(
            long invoices, long budgetBytes, long snapshotBytes, long writtenPerInvoice) {
        static Year parse(String line) {
            long[] values = Arrays.stream(line.split(" ", -1)).mapToLong(Long::parseLong).toArray();
            return new Year(values[0], values[1], values[2], values[3]);
        }

        String line() {
            return invoices + " " + budgetBytes + " " + snapshotBytes + " " + writtenPerInvoice;
        }
    }

    @Test
    void costsFollowTheWorkAndNotTheHistory(@TempDir Path directory) throws Exception {
        Path data = DATA.isEmpty() ? directory : Path.of(DATA);
        List<Year> years = resume(data);
        for (int year = years.size() + 1; year <= 10; year++) {
            years.add(runYear(year));
            if (year == 10 || (year == 1 && !DATA.isEmpty())) {
                ModelCluster others = emptyCluster();
                GroupState state = group.state();
                LocalNode.store(
                        others,
                        data.resolve("year-" + year),
                        each -> each == owner ? state : others.group(each));
            }
            if (!DATA.isEmpty()) {
                save(years, data);
            }
        }

        Year first = years.get(0);
        Year last = years.get(years.size() - 1);
        assertThat(last.budgetBytes()).isLessThan(first.budgetBytes() * 5 / 4);
        assertThat(last.snapshotBytes()).isLessThan(first.snapshotBytes() * 5 / 4);
        // With few tenants there is one entry a day, so a snapshot may be due for most of a day.
        assertThat(last.writtenPerInvoice()).isLessThan(first.writtenPerInvoice() * 5 / 4);
        if (DATA.isEmpty()) {
            try (LocalNode node = LocalNode.start(data.resolve("year-10"))) {
                assertThat(Sql.rows(node.url(), "SELECT sum(count) FROM nextval.numbers"))
                        .containsExactly(Long.toString(invoices));
            }
        }
    }

    private static ModelCluster emptyCluster() {
        return new History(1, History.Kind.STORED, 0).cluster();
    }

    private void save(List<Year> years, Path data) throws IOException {
        try (OutputStream out = Files.newOutputStream(data.resolve("snapshot-" + years.size()))) {
            long unused =
                    group.state()
                            .beginSnapshot()
                            .<IOException>writeTo((bytes, length) -> out.write(bytes, 0, length));
        }
        Files.write(data.resolve("years"), years.stream().map(Year::line).toList());
        Files.deleteIfExists(data.resolve("snapshot-" + (years.size() - 1)));
    }

    /** Returns the years that an earlier run has completed, and continues with its state. */
    private List<Year> resume(Path data) throws IOException {
        List<Year> years = new ArrayList<>();
        if (Files.exists(data.resolve("years"))) {
            Files.readAllLines(data.resolve("years")).forEach(line -> years.add(Year.parse(line)));
            LocalDate next = Invoicing.FIRST_DATE.plusYears(years.size());
            group.pass(ChronoUnit.DAYS.between(Invoicing.FIRST_DATE, next) * DAY_MILLIS);
            group.restart(Files.readAllBytes(data.resolve("snapshot-" + years.size())));
            invoices = years.get(years.size() - 1).invoices();
        }
        return years;
    }

    private Year runYear(int year) {
        SplittableRandom random = new SplittableRandom(year);
        int length = Invoicing.FIRST_DATE.plusYears(year - 1).lengthOfYear();

        long invoicesBefore = 0;
        long writtenBefore = 0;
        for (int day = 0; day < length; day++) {
            // Writing each snapshot would take most of the time, so its size is measured less
            // often.
            if (day == length - MEASURED_DAYS || day % 90 == 0) {
                snapshotBytes = sizeOfSnapshot();
            }
            if (day == length - MEASURED_DAYS) {
                invoicesBefore = invoices;
                writtenBefore = group.logBytes() + snapshotsWritten;
            }
            runDay(random);
        }
        Year result =
                new Year(
                        invoices,
                        group.state().memory().dataBytes(),
                        sizeOfSnapshot(),
                        (group.logBytes() + snapshotsWritten - writtenBefore)
                                / (invoices - invoicesBefore));
        System.out.printf(
                "year %d: %,d invoices, %,d of %,d budget bytes, heap %s, snapshot %,d bytes, %,d bytes written per invoice%n",
                year,
                invoices,
                result.budgetBytes(),
                BUDGET_BYTES,
                DATA.isEmpty() ? "not measured" : heap(),
                result.snapshotBytes(),
                result.writtenPerInvoice());
        return result;
    }

    private void runDay(SplittableRandom random) {
        int today = group.today();
        for (int done = 0; done < PER_DAY; done += IN_ENTRY) {
            List<Command> draws = new ArrayList<>();
            List<Document> documents = new ArrayList<>();
            for (int i = 0; i < IN_ENTRY; i++) {
                String tenant = tenants.get(random.nextInt(TENANTS));
                String key = key(random);
                draws.add(Invoicing.draw(tenant, today, key));
                documents.add(new Document(new CounterChoice(tenant, Days.NONE), key));
            }
            assertThat(group.apply(draws)).allMatch(Answer.Coded.class::isInstance);
            if (random.nextInt(100_000 / IN_ENTRY) == 0) {
                assertThat(group.end(List.of(documents.remove(0)), "the document was deleted"))
                        .isInstanceOf(Answer.Granted.class);
            }
            assertThat(group.end(documents, null)).isInstanceOf(Answer.Granted.class);
            invoices += IN_ENTRY;
            group.pass(DAY_MILLIS * IN_ENTRY / PER_DAY);
            snapshotIfDue();
        }
        group.summarize();
    }

    private static String key(SplittableRandom random) {
        return "invoice.code@3fa94c01be77:" + new UUID(random.nextLong(), random.nextLong());
    }

    private void snapshotIfDue() {
        if (SnapshotPolicy.isDue(
                group.entries() - entriesAtSnapshot,
                group.logBytes() - logBytesAtSnapshot,
                0,
                snapshotBytes,
                true)) {
            entriesAtSnapshot = group.entries();
            snapshotsWritten += snapshotBytes;
            logBytesAtSnapshot = group.logBytes();
        }
    }

    private long sizeOfSnapshot() {
        return group.state().beginSnapshot().<RuntimeException>writeTo((bytes, length) -> {});
    }

    private static String heap() {
        // The serial collector leaves some garbage in place at three of four full collections.
        long least = Long.MAX_VALUE;
        for (int i = 0; i < 4; i++) {
            ManagementFactory.getMemoryMXBean().gc();
            least =
                    Math.min(
                            least,
                            ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed());
        }
        return "%,d bytes".formatted(least);
    }
}
