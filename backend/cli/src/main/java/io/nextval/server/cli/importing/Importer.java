package io.nextval.server.cli.importing;

import io.nextval.rules.SqlQuotes;
import io.nextval.server.cli.importing.script.Dump;
import io.nextval.server.cli.importing.source.FileSource;
import io.nextval.server.cli.importing.source.Finding;
import io.nextval.server.cli.importing.source.RangedSequence;
import io.nextval.server.cli.importing.source.ReadOptions;
import io.nextval.server.cli.importing.source.Source;
import io.nextval.server.cli.importing.source.SourceReader;
import io.nextval.server.cli.importing.source.SourceSequence;
import io.nextval.server.cli.importing.source.Unreadable;
import io.nextval.sql.error.SqlState;
import io.nextval.sql.model.QualifiedName;

import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Imports the sequences of a source into the cluster. Reads the whole source before writing
 * anything.
 *
 * <p>No sequence moves backward, even while clients draw from it. A missing sequence is created
 * with CREATE SEQUENCE, which fails if another client created it first. An existing one is advanced
 * by drawing all values up to its target in one request, so concurrent draws can only move it
 * further. SETVAL and RESTART are unconditional, so the import restarts a sequence only to move it
 * past its own MAXVALUE. The target depends only on the source, which makes the import idempotent.
 */
public final class Importer {
    private static final int NAME_BYTES_MAX = 63;
    private static final BigInteger LONG_MAX = BigInteger.valueOf(Long.MAX_VALUE);

    private final TargetCluster cluster;
    private final ImportOptions options;
    private final Map<String, String> refusals;
    private final Map<String, SequenceLoad> loads;
    private boolean lost;

    Importer(TargetCluster cluster, ImportOptions options) {
        this(cluster, options, Map.of(), Map.of());
    }

    /**
     * @param refusals why sequences must be left alone, by name in the cluster
     * @param loads the imports of a Nextval source's sequences, by name in the cluster
     */
    Importer(
            TargetCluster cluster,
            ImportOptions options,
            Map<String, String> refusals,
            Map<String, SequenceLoad> loads) {
        this.loads = loads;
        this.refusals = refusals;
        this.cluster = cluster;
        this.options = options;
    }

    /**
     * Imports from a live database.
     *
     * @param schemas of the source; empty for that of its connection
     * @throws SQLException if the source cannot be read; then nothing was written
     * @throws io.nextval.server.config.StartupException if the database is not supported, or there
     *     is no such schema
     */
    public static List<Outcome> run(
            Connection source,
            List<String> schemas,
            ReadOptions reading,
            Connection target,
            ImportOptions options)
            throws SQLException {
        Source from = Source.of(source);
        List<Finding> findings = from.read(schemas, reading);
        return from.isNextval()
                ? ClusterImport.run(source, findings, target, options)
                : write(findings, new TargetCluster(target), options);
    }

    /**
     * Imports from a dump.
     *
     * @param schemas those that are wanted; empty for all
     */
    public static List<Outcome> run(
            Dump dump,
            List<String> schemas,
            ReadOptions reading,
            Connection target,
            ImportOptions options)
            throws SQLException {
        List<Finding> findings = new FileSource(dump, reading).read(schemas);
        return write(findings, new TargetCluster(target), options);
    }

    /** Whether the import has left NEW COUNTERS SKIP in effect for a sequence. */
    public static boolean skipsInNewCounters(List<Outcome> outcomes) {
        return outcomes.stream()
                .anyMatch(outcome -> outcome.detail().contains(CounterImport.SKIP_REMARK));
    }

    /** Imports the findings. Reports an error as an outcome instead of throwing it. */
    static List<Outcome> write(
            List<Finding> findings, TargetCluster cluster, ImportOptions options) {
        return write(findings, new Importer(cluster, options));
    }

    static List<Outcome> write(List<Finding> findings, Importer importer) {
        Map<String, List<String>> sources = new HashMap<>();
        for (Finding finding : findings) {
            sources.computeIfAbsent(finding.name(), name -> new ArrayList<>())
                    .add(finding.source());
        }

        List<Outcome> outcomes = new ArrayList<>();
        for (Finding finding : findings) {
            List<String> same = sources.getOrDefault(finding.name(), List.of());
            outcomes.add(
                    same.size() > 1
                            ? Outcome.failed(finding, null, collision(finding, same))
                            : importer.bring(finding));
        }
        return outcomes;
    }

    private static String collision(Finding finding, List<String> same) {
        List<String> others = new ArrayList<>(same);
        others.remove(finding.source());
        return collision(String.join(", ", others));
    }

    static String collision(String others) {
        return "the name collides with "
                + others
                + "; import them into separate schemas, one --schema at a time, or name the sequences of columns with --column-names";
    }

    private Outcome bring(Finding finding) {
        if (finding instanceof Unreadable unreadable) {
            return Outcome.failed(finding, null, "not read: " + unreadable.reason());
        }
        if (lost) {
            return Outcome.of(finding, null, null, Outcome.Kind.NOT_TRIED, "");
        }
        int bytes = finding.name().getBytes(StandardCharsets.UTF_8).length;
        if (bytes > NAME_BYTES_MAX) {
            return Outcome.failed(
                    finding,
                    null,
                    "the name has " + bytes + " bytes; the limit is " + NAME_BYTES_MAX + "");
        }
        try {
            return finding instanceof RangedSequence ranged
                    ? check(ranged)
                    : bring((SourceSequence) finding);
        } catch (SQLException e) {
            lost = TargetCluster.isLost(e);
            return Outcome.failed(finding, null, TargetCluster.shown(e));
        }
    }

    /** One source does not show the ranges of the other databases, so an import changes nothing. */
    private Outcome check(RangedSequence sequence) throws SQLException {
        QualifiedName name = sequence.range().sequence();
        Place place =
                new TargetCluster(cluster.connection(), Objects.requireNonNull(name.schema()))
                        .place(name.name());
        String refusal = refusals.get(sequence.name());
        if (refusal != null) {
            return Outcome.failed(sequence, place, refusal);
        }
        String held = "it holds a range of " + name.toSql();
        return place == null
                        || place.next().compareTo(BigInteger.valueOf(sequence.range().last())) <= 0
                ? Outcome.failed(
                        sequence,
                        place,
                        held
                                + " that this cluster has not issued; run nextval reconcile with the id file of nextval ranges")
                : Outcome.of(sequence, place, place.next(), Outcome.Kind.LEFT_ALONE, held);
    }

    private Outcome bring(SourceSequence sequence) throws SQLException {
        BigInteger target = sequence.target(options.margin());
        String refusal = refusals.get(sequence.name());
        SequenceLoad load = loads.get(sequence.name());
        if (refusal == null && load != null) {
            return load.bring(cluster.connection());
        }
        Place place = cluster.place(sequence.name());
        if (refusal != null) {
            String conflict =
                    load == null
                            ? null
                            : NumberingConflict.between(
                                    cluster.definition(sequence.name()), load.definition());
            return Outcome.failed(sequence, place, Objects.requireNonNullElse(conflict, refusal));
        } else if (place == null) {
            String problem = problem(sequence, target);
            if (!problem.isEmpty()) {
                return Outcome.failed(sequence, null, problem);
            }
            SourceSequence created = ColumnLimits.narrowed(sequence);
            if (options.dryRun()) {
                return Outcome.of(created, null, target, Outcome.Kind.WOULD_CREATE, created.note());
            }
            try {
                cluster.create(created, target, options.cache());
                keepStart(created, target);
                return Outcome.of(created, null, target, Outcome.Kind.CREATED, created.note());
            } catch (SQLException e) {
                place =
                        SqlState.DUPLICATE_TABLE.equals(e.getSQLState())
                                ? cluster.place(sequence.name())
                                : null;
                if (place == null) {
                    throw e;
                }
            }
        }
        String conflict = NumberingConflict.between(cluster.definition(sequence.name()), null);
        if (conflict != null) {
            return Outcome.failed(sequence, place, conflict);
        }
        if (options.liftCaps() && isCapped(sequence, place)) {
            return lift(sequence, target, place);
        } else if (options.liftCaps() && isLimited(sequence, place)) {
            // A further margin would use up the values that are left below a cap.
            return moveOn(sequence, sequence.next(), place)
                    .with(
                            "it keeps its MAXVALUE %d, because no counter is above that, as it would be after the file of --caps has run. Action is needed unless that limit is your own: raise it with ALTER SEQUENCE to MAXVALUE %d"
                                    .formatted(place.maximum(), maximum(sequence)));
        }
        if (!sequence.cycle()
                && sequence.isPast(place.next())
                && !place.hasNotReached(sequence.next())) {
            // A cap keeps the source from the cluster's values, so it needs no margin.
            return moveOn(sequence, sequence.next(), place);
        }
        Outcome outcome = moveOn(sequence, target, place);
        if (outcome.kind() == Outcome.Kind.LEFT_ALONE
                && BigInteger.valueOf(place.start()).equals(target)
                && !options.dryRun()) {
            // An earlier import may have failed between CREATE SEQUENCE and restoring START.
            keepStart(sequence, target);
        }
        return outcome;
    }

    /**
     * Whether the MAXVALUE is the cap of a cut-over. Only then are the counters above it, in their
     * {@link CounterRanges}; any other MAXVALUE is the user's own.
     */
    static boolean isCapped(SourceSequence sequence, Place place) {
        return isLimited(sequence, place)
                && sequence.next().compareTo(BigInteger.valueOf(place.maximum())) > 0;
    }

    private static boolean isLimited(SourceSequence sequence, Place place) {
        return sequence.isColumn()
                && sequence.increment().equals(BigInteger.ONE)
                && place.increment() == 1
                && !place.cycle()
                && place.maximum() < maximum(sequence);
    }

    private static long maximum(SourceSequence sequence) {
        return ColumnLimits.narrowed(sequence).maximum().min(LONG_MAX).longValue();
    }

    /**
     * Raises the MAXVALUE and skips the {@link CounterRanges} in one statement. Between two
     * statements, clients could draw from those ranges.
     */
    private Outcome lift(SourceSequence sequence, BigInteger target, Place before)
            throws SQLException {
        BigInteger next = target.max(BigInteger.valueOf(before.maximum() + 1));
        String problem = problem(sequence, next);
        if (!problem.isEmpty()) {
            return Outcome.failed(sequence, before, problem);
        } else if (!options.dryRun()) {
            cluster.restart(sequence.name(), next, maximum(sequence));
        }
        Outcome.Kind kind = options.dryRun() ? Outcome.Kind.WOULD_MOVE_ON : Outcome.Kind.MOVED_ON;
        return Outcome.of(sequence, before, next, kind, "MAXVALUE " + maximum(sequence));
    }

    /** Advances an existing sequence if it has not reached the target. */
    Outcome moveOn(SourceSequence sequence, BigInteger target, Place before) throws SQLException {
        if (!sequence.increment().equals(BigInteger.valueOf(before.increment()))) {
            return Outcome.failed(
                    sequence,
                    before,
                    "INCREMENT is "
                            + before.increment()
                            + " in the cluster and "
                            + sequence.increment()
                            + " in the source; make them equal");
        }
        if (!before.hasNotReached(target)) {
            String problem = ColumnLimits.problem(sequence, before.next());
            return problem.isEmpty()
                    ? Outcome.of(sequence, before, before.next(), Outcome.Kind.LEFT_ALONE, "")
                    : Outcome.failed(sequence, before, problem);
        }
        String problem = problem(sequence, target, before);
        if (!problem.isEmpty()) {
            return Outcome.failed(sequence, before, problem);
        }
        if (options.dryRun()) {
            return Outcome.of(sequence, before, target, Outcome.Kind.WOULD_MOVE_ON, "");
        }
        Place after = before;
        while (after.hasNotReached(target)) {
            cluster.skip(sequence.name(), after, target, options.reason());
            if (after.cached()) {
                endBlocks(sequence.name(), after.cache());
            }
            Place now = cluster.place(sequence.name());
            if (now == null || now.equals(after)) {
                return Outcome.failed(
                        sequence,
                        before,
                        "another client changed the sequence during the import; run"
                                + " the import again");
            }
            after = now;
        }
        return Outcome.of(sequence, before, after.next(), Outcome.Kind.MOVED_ON, "");
    }

    /**
     * Restores the source's START. The sequence was created with its target as START, so that no
     * client could draw an earlier value.
     */
    private void keepStart(SourceSequence sequence, BigInteger start) throws SQLException {
        if (sequence.start().equals(start)) {
            return;
        }
        try {
            cluster.startAt(sequence.name(), sequence.start());
        } catch (SQLException e) {
            throw new SQLException(
                    "the sequence exists, but RESTART would begin at "
                            + start
                            + " instead of "
                            + sequence.start()
                            + ": "
                            + SourceReader.reason(e),
                    e.getSQLState(),
                    e);
        }
    }

    /**
     * Invalidates cached blocks. A failure needs its own message, because a second import would
     * find the sequence advanced and skip this step.
     */
    private void endBlocks(String name, long cache) throws SQLException {
        try {
            cluster.endBlocks(name, cache);
        } catch (SQLException e) {
            throw new SQLException(
                    "the sequence was advanced, but drivers may serve values from cached"
                            + " blocks until their leases expire: "
                            + SourceReader.reason(e),
                    e.getSQLState(),
                    e);
        }
    }

    /** Why a sequence cannot be created with this start; empty if it can. */
    private String problem(SourceSequence sequence, BigInteger target) {
        if (sequence.increment().bitLength() >= Long.SIZE) {
            return "INCREMENT " + sequence.increment() + " does not fit into 64 bits";
        }
        if (target.bitLength() >= Long.SIZE) {
            return "its next value " + target + " does not fit into 64 bits";
        }
        if (!sequence.cycle() && sequence.isPast(sequence.next())) {
            return "it is exhausted in the source, at " + sequence.bound();
        }
        if (sequence.isPast(target)) {
            return marginBeyond(sequence, options.margin())
                    + (sequence.isColumn()
                            ? ""
                            : ", unless that limit is the cap of an earlier import, which a new sequence would inherit");
        }
        return ColumnLimits.problem(sequence, target);
    }

    static String marginBeyond(SourceSequence sequence, long margin) {
        return "the margin of "
                + margin
                + " values goes beyond "
                + sequence.bound()
                + "; use a smaller --margin";
    }

    /** Why a sequence cannot be advanced; empty if it can. */
    private String problem(SourceSequence sequence, BigInteger target, Place place) {
        String there = problem(sequence, target);
        if (!there.isEmpty()) {
            return there;
        }
        if (place.cycle()) {
            return "it has CYCLE in the cluster and cannot be advanced safely; stop its"
                    + " clients and run: SELECT setval("
                    + SqlQuotes.literal(
                            new QualifiedName(cluster.schema(), sequence.name()).toSql())
                    + ", "
                    + target
                    + ", false)";
        }
        if (place.excludes(target)) {
            return "its next value would be "
                    + target
                    + ", but its limit in the cluster is "
                    + (place.increment() > 0
                            ? "MAXVALUE " + place.maximum()
                            : "MINVALUE " + place.minimum())
                    + (isCapped(sequence, place)
                            ? "; if --caps set that limit, use --lift-caps after the last old instance has stopped"
                            : "");
        }
        return place.drawsTo(target).compareTo(LONG_MAX) > 0
                ? "the number of values to skip does not fit into 64 bits"
                : "";
    }
}
