package io.nextval.benchmarks.comparison;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Collections;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;

/** Draws invoice numbers in JDBC batches, each with a new key for each of 1,000 series. */
final class Batches {
    private static final int CALLERS = 4;
    private static final int ROUNDS = 10;

    private final String url;
    private final String sequence;
    private final Issued issued = new Issued();

    private Batches(Nextval nextval, String sequence, boolean accounts) throws SQLException {
        nextval.createInvoiceNumbers(sequence, accounts);
        this.url = nextval.url();
        this.sequence = sequence;
    }

    /** Fills a sequence with accounts and one without in alternating turns. Numbers stay open. */
    static void measure(Nextval nextval, Page page, Effort effort) throws Exception {
        int batches = effort.batchedNumbers() / Target.COUNTERS / ROUNDS;
        new Batches(nextval, "warm_up", true).seconds(batches / 2);
        Batches with = new Batches(nextval, "with_accounts", true);
        Batches without = new Batches(nextval, "without_accounts", false);
        double[] ratios = new double[ROUNDS];
        for (int round = 0; round < ROUNDS; round++) {
            double first = (round % 2 == 0 ? without : with).seconds(batches);
            double second = (round % 2 == 0 ? with : without).seconds(batches);
            ratios[round] = round % 2 == 0 ? first / second : second / first;
        }
        page.ratio(
                "batched `nextcode` with keys, with accounts against without", Page.spread(ratios));
    }

    /** Runs this many batches and returns the time that they took. */
    private double seconds(int batches) throws Exception {
        AtomicLong remaining = new AtomicLong(batches);
        Callable<Boolean> caller = () -> draw(remaining);
        ExecutorService threads = Executors.newFixedThreadPool(CALLERS);
        long start = System.nanoTime();
        try {
            for (Future<Boolean> done : threads.invokeAll(Collections.nCopies(CALLERS, caller))) {
                done.get();
            }
        } finally {
            threads.shutdownNow();
        }
        double seconds = (System.nanoTime() - start) / 1e9;
        issued.checkNoGaps();
        System.out.printf("%s: %,.0f numbers/s%n", sequence, batches * Target.COUNTERS / seconds);
        return seconds;
    }

    private boolean draw(AtomicLong remaining) throws SQLException {
        Nextval.Keys keys = new Nextval.Keys();
        try (Connection connection = DriverManager.getConnection(url);
                PreparedStatement draw = connection.prepareStatement(Nextval.nextcode(sequence))) {
            while (remaining.getAndDecrement() > 0) {
                for (int series = 0; series < Target.COUNTERS; series++) {
                    draw.setString(1, "tenant" + series);
                    draw.setString(2, keys.next());
                    draw.addBatch();
                }
                draw.executeBatch();
                try (ResultSet codes = draw.getGeneratedKeys()) {
                    for (int series = 0; series < Target.COUNTERS; series++) {
                        codes.next();
                        issued.add(series, Nextval.numberOf(codes.getString(1)));
                    }
                }
            }
        }
        return true;
    }
}
