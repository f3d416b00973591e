package io.nextval.server.cli.bench;

import io.nextval.server.cli.bench.Comparison.Outcome;
import io.nextval.server.cli.bench.Comparison.Verdict;

import java.io.PrintWriter;
import java.util.List;
import java.util.Locale;

/** Prints the results of {@code nextval bench} as a human-readable table. */
public final class BenchReport {
    private final PrintWriter out;

    public BenchReport(PrintWriter out) {
        this.out = out;
    }

    public void printMachine(Machine machine, String url, int groups) {
        print(
                "fsync of 4 KiB: %.3f ms (%s). Loopback round trip: %.3f ms. %d cores, Java %s.%n",
                machine.fsyncNanos() / 1e6,
                machine.fileSystem(),
                machine.roundTripNanos() / 1e6,
                Runtime.getRuntime().availableProcessors(),
                Runtime.version().feature());
        print("%s, %d sequencer group%s%n", url, groups, groups == 1 ? "" : "s");
        out.println();
    }

    public void printHeader() {
        print(
                "%7s  %9s  %-8s  %-12s  %12s  %9s  %9s  %9s%n",
                "threads",
                "sequences",
                "when",
                "database",
                "values/s",
                "p50 ms",
                "p99 ms",
                "max ms");
    }

    /**
     * Prints the results for one thread count: the first seconds of each database and sequence
     * count, then the warm results, then the ratios.
     *
     * @param databases the number of consecutive outcomes that share a sequence count
     */
    public void print(List<Outcome> outcomes, int databases, Machine machine, int rows) {
        for (Outcome outcome : outcomes) {
            printWindow(outcome, "first", outcome.first());
        }
        for (Outcome outcome : outcomes) {
            printWindow(outcome, "warm", outcome.warm());
        }
        for (Outcome outcome : outcomes) {
            printUsage(outcome, rows);
        }
        Outcome least = outcomes.get(0);
        for (int i = 0; i < outcomes.size(); i += databases) {
            Outcome own = outcomes.get(i);
            if (i > 0) {
                print(
                        "%7d  %9d  warm: %.2f × the rate with %d%n",
                        own.threads(),
                        own.sequences(),
                        own.warm().rate() / least.warm().rate(),
                        least.sequences());
            }
            for (Outcome other : outcomes.subList(i + 1, i + databases)) {
                if (other.database().isVariant()) {
                    print(
                            "%7d  %9d  warm: %s has %.2f × the rate of %s%n",
                            own.threads(),
                            own.sequences(),
                            other.database().name(),
                            other.warm().rate() / own.warm().rate(),
                            own.database().name());
                    continue;
                }
                print(
                        "%7d  %9d  warm: %.2f × the rate of %s%s%n",
                        own.threads(),
                        own.sequences(),
                        own.warm().rate() / other.warm().rate(),
                        other.database().name(),
                        own.first().nanos() == 0
                                ? ""
                                : String.format(
                                        Locale.ROOT,
                                        " (first: %.2f ×)",
                                        own.first().rate() / other.first().rate()));
            }
        }
        if (least.threads() == 1 && rows == 1) {
            print(
                    "%7d  %9d  warm: p50 is %.2f × (fsync + 2 round trips = %.3f ms)%n",
                    1,
                    least.sequences(),
                    least.warm().millis(50) * 1e6 / machine.floorNanos(),
                    machine.floorNanos() / 1e6);
        }
        out.flush();
    }

    /** Prints the check of all values; returns true if none is a duplicate or out of range. */
    public boolean print(Database database, Verdict verdict) {
        print(
                "%s: %,d values, %d duplicates, %d gaps%s%n",
                database.name(),
                verdict.values(),
                verdict.duplicates(),
                verdict.gaps(),
                verdict.strangers() == 0
                        ? ""
                        : ", " + verdict.strangers() + " that the sequence cannot have issued");
        return verdict.duplicates() == 0 && verdict.strangers() == 0;
    }

    private void printUsage(Outcome outcome, int rows) {
        ClusterUsage usage = outcome.usage();
        long values = outcome.warm().values();
        if (usage.entries() > 0 && values > 0) {
            print(
                    "%7d  %9d  warm: %s has %.1f calls per log entry; CPU of the busiest node: %.1f µs per value%n",
                    outcome.threads(),
                    outcome.sequences(),
                    outcome.database().name(),
                    (double) values / rows / usage.entries(),
                    usage.busiestNodeNanos() / 1e3 / values);
        }
    }

    private void printWindow(Outcome outcome, String when, Window window) {
        if (window.nanos() > 0) {
            print(
                    "%7d  %9d  %-8s  %-12s  %,12.0f  %9.3f  %9.3f  %9.3f%n",
                    outcome.threads(),
                    outcome.sequences(),
                    when,
                    outcome.database().name(),
                    window.rate(),
                    window.millis(50),
                    window.millis(99),
                    window.maxMillis());
        }
    }

    private void print(String format, Object... arguments) {
        out.printf(Locale.ROOT, format, arguments);
    }
}
