package io.nextval.server.cli.bench;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Runs the same load against one or more databases, with one or more sequence counts. For each
 * thread count, every contestant first warms up. They then take turns of a few seconds, so that
 * other activity on the machine affects them equally. Only the first contestant's first seconds
 * include this JVM's own warm-up; later ones run with a compiled load generator.
 */
public final class Comparison {
    private static final long TURN_MILLIS = 5_000;

    private final List<Database> databases;
    private final Load load;
    private final Consumer<String> progress;
    private final Map<Database, List<ValueCheck>> checks = new LinkedHashMap<>();

    /**
     * The parameters of the load.
     *
     * @param sequences the sequence counts to measure; the threads share the sequences
     * @param rows the numbers drawn per call
     * @param firstMillis the initial part of the warm-up, which is reported separately
     */
    public record Load(
            List<Integer> sequences,
            int rows,
            long firstMillis,
            long warmUpMillis,
            long runMillis) {}

    /** The result of one database for one thread count and one sequence count. */
    public record Outcome(
            Database database,
            int threads,
            int sequences,
            Window first,
            Window warm,
            ClusterUsage usage) {}

    /** The totals of the value checks for all runs and sequences of one database. */
    public record Verdict(long values, long duplicates, long gaps, long strangers) {}

    public Comparison(List<Database> databases, Load load, Consumer<String> progress) {
        this.databases = List.copyOf(databases);
        this.load = load;
        this.progress = progress;
    }

    /** Measures one thread count. The outcomes are ordered by sequence count, then by database. */
    public List<Outcome> run(int threads) throws SQLException, InterruptedException {
        List<Contestant> contestants = new ArrayList<>();
        try {
            for (int sequences : load.sequences) {
                for (Database database : databases) {
                    contestants.add(new Contestant(database, threads, sequences));
                }
            }
            for (Contestant contestant : contestants) {
                contestant.warmUp();
            }
            progress.accept(
                    threads + " threads: measuring for " + load.runMillis / 1_000 + " s each");
            for (long done = 0; done < load.runMillis; done += TURN_MILLIS) {
                for (Contestant contestant : contestants) {
                    contestant.takeTurn(Math.min(TURN_MILLIS, load.runMillis - done));
                }
            }
            List<Outcome> outcomes = new ArrayList<>();
            for (Contestant contestant : contestants) {
                outcomes.add(contestant.outcome());
            }
            return outcomes;
        } finally {
            for (Contestant contestant : contestants) {
                contestant.close();
            }
        }
    }

    /** Sums the value checks of all runs on a database. */
    public Verdict verdict(Database database) {
        long values = 0;
        long duplicates = 0;
        long gaps = 0;
        long strangers = 0;
        for (ValueCheck check : checks.getOrDefault(database, List.of())) {
            values += check.values();
            duplicates += check.duplicates();
            gaps += check.gaps();
            strangers += check.strangers();
        }
        return new Verdict(values, duplicates, gaps, strangers);
    }

    /** One database with its sequences and connections for one number of threads. */
    private final class Contestant {
        private final Database database;
        private final int threads;
        private final List<String> sequences;
        private final Workers workers;
        private Window first = Window.EMPTY;
        private Window warm = Window.EMPTY;
        private ClusterUsage usage = ClusterUsage.NONE;

        Contestant(Database database, int threads, int count) throws SQLException {
            this.database = database;
            this.threads = threads;
            sequences = Database.newNames(count);
            List<ValueCheck> own = new ArrayList<>();
            for (int i = 0; i < count; i++) {
                own.add(new ValueCheck());
            }
            checks.computeIfAbsent(database, d -> new ArrayList<>()).addAll(own);
            database.createSequences(sequences);
            workers = new Workers(database, threads, sequences, load.rows, own);
        }

        void warmUp() throws SQLException, InterruptedException {
            progress.accept(
                    threads
                            + " threads: warming up "
                            + database.name()
                            + " with "
                            + sequences.size()
                            + " sequences for "
                            + load.warmUpMillis / 1_000
                            + " s");
            if (load.firstMillis > 0) {
                first = workers.run(load.firstMillis);
            }
            if (load.warmUpMillis > load.firstMillis) {
                workers.run(load.warmUpMillis - load.firstMillis);
            }
        }

        void takeTurn(long millis) throws SQLException, InterruptedException {
            ClusterUsage before = database.usage().get();
            warm = warm.plus(workers.run(millis));
            usage = usage.plus(before, database.usage().get());
        }

        Outcome outcome() {
            return new Outcome(database, threads, sequences.size(), first, warm, usage);
        }

        void close() throws SQLException {
            workers.close();
            database.dropSequences(sequences);
        }
    }
}
