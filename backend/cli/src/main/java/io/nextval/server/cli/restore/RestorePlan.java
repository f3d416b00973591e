package io.nextval.server.cli.restore;

import io.nextval.server.cli.backup.DumpPages;
import io.nextval.server.cli.backup.DumpPositions;
import io.nextval.server.cli.backup.DumpSource;
import io.nextval.server.cli.backup.LivePositions;
import io.nextval.server.cli.backup.MarginEstimate;
import io.nextval.server.cli.backup.RecordSpool;
import io.nextval.server.cli.backup.SequenceChanges;
import io.nextval.server.cli.documents.DocumentSources;
import io.nextval.server.cli.documents.Verdict;
import io.nextval.server.config.StartupException;
import io.nextval.sql.QualifiedName;
import io.nextval.sql.SqlException;
import io.nextval.sql.statement.AddAccounts;
import io.nextval.sql.statement.AddKeys;
import io.nextval.sql.statement.AdvanceCounters;
import io.nextval.sql.statement.AlterCounters;
import io.nextval.sql.statement.AlterSequence;
import io.nextval.sql.statement.CreateSequence;
import io.nextval.sql.statement.Statement;

import org.jspecify.annotations.Nullable;

import java.io.Closeable;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * Decides where each sequence of a dump continues, and writes the dump again with those positions.
 * An import of the result, without a further margin, is the restore; so it can be interrupted and
 * repeated like any import. One thread.
 */
public final class RestorePlan implements Closeable {

    private final DumpPositions positions;
    private final DocumentSources documents;
    private final @Nullable Long chosenMargin;
    private final Duration age;
    private final Verdict verdict = new Verdict("before you start the applications");
    private final RestoreScope scope;
    private final Map<QualifiedName, RestoredSequence> sequences = new LinkedHashMap<>();

    /** The sequences that are newer than the dump. */
    private final Set<QualifiedName> added = new LinkedHashSet<>();

    /** How many sequences of the dump the user has selected, the kept ones included. */
    private long selected;

    /** The sequence whose CREATE SEQUENCE was read last. */
    private @Nullable QualifiedName created;

    /**
     * @param margin null to estimate one for each sequence
     */
    public RestorePlan(
            DumpPositions positions,
            DocumentSources documents,
            RestoreScope scope,
            @Nullable Long margin,
            Instant now) {

        this.positions = positions;
        this.documents = documents;
        this.scope = scope;
        this.chosenMargin = margin;
        this.age =
                now.isBefore(positions.taken())
                        ? Duration.ZERO
                        : Duration.between(positions.taken(), now);
    }

    /** Reads the dump and the documents, and writes the statements of the restore. */
    public void write(DumpSource source, SequenceChanges changes, RecordSpool out)
            throws IOException, SQLException {
        ChangedDump dump = new ChangedDump(source, positions, changes);
        try (RecordSpool keys = new RecordSpool();
                RecordSpool others = new RecordSpool()) {
            // The settings of counters follow their positions, and decide how those are read.
            dump.read(
                    statement -> {
                        survey(statement, sequenceOf(statement), dump);
                        if (!RestoredSequence.marksExhausted(statement) && !isNeedless(statement)) {
                            (statement instanceof AddKeys ? keys : others).take(statement);
                        }
                    });
            documents.requireKnown(
                    name -> sequences.containsKey(name) || scope.kept().contains(name), "the dump");
            if (!documents.bySequence().isEmpty()) {
                others.read(this::collect);
                keys.read(this::collect);
            }
            for (RestoredSequence sequence : sequences.values()) {
                sequence.merge(verdict);
            }
            others.read(statement -> rewrite(statement, out));
            for (RestoredSequence sequence : sequences.values()) {
                sequence.writeDocuments(out);
            }
            // A load closes periods before their keys, so the keys follow all accounts.
            keys.read(out);
        }
    }

    /** Whether a statement has keys or accounts of a sequence that is not loaded. */
    private boolean isNeedless(Statement statement) {
        return (statement instanceof AddKeys || statement instanceof AddAccounts)
                && sequenceOf(statement) == null;
    }

    private void collect(Statement statement) {
        RestoredSequence sequence = sequenceOf(statement);
        if (sequence != null) {
            sequence.collect(statement);
        }
    }

    private void rewrite(Statement statement, RecordSpool out) throws IOException, SQLException {
        RestoredSequence sequence = sequenceOf(statement);
        if (sequence == null) {
            out.take(statement);
        } else {
            sequence.rewrite(statement, out);
        }
    }

    private void survey(Statement statement, @Nullable RestoredSequence sequence, ChangedDump dump)
            throws IOException {
        try {
            if (statement instanceof CreateSequence create) {
                QualifiedName name = qualified(create.name());
                selected += scope.selected().test(name) ? 1 : 0;
                if (scope.loads(name)) {
                    sequences.put(
                            name,
                            new RestoredSequence(
                                    name,
                                    create,
                                    positions,
                                    margin(name),
                                    dump.isNew(name),
                                    documents));
                    if (dump.isNew(name)) {
                        added.add(name);
                    }
                } else if (scope.selected().test(name)) {
                    verdict.addKept(name);
                }
            } else if (sequence != null) {
                sequence.survey(statement);
            }
        } catch (SqlException e) {
            throw new IOException(
                    "the definition of sequence "
                            + (statement instanceof CreateSequence create
                                            ? create.name()
                                            : ((AlterSequence) statement).name())
                                    .toSql()
                            + " is invalid: "
                            + e.getMessage(),
                    e);
        }
    }

    /** The sequence whose position, keys or accounts a statement is about; null for any other. */
    private @Nullable RestoredSequence sequenceOf(Statement statement) {
        created = statement instanceof CreateSequence create ? create.name() : created;
        QualifiedName name = nameOf(statement);
        return name == null ? null : sequences.get(qualified(name));
    }

    private @Nullable QualifiedName nameOf(Statement statement) {
        if (statement instanceof CreateSequence
                || (statement instanceof AlterSequence alter && alter.name().equals(created))
                || RestoredSequence.marksExhausted(statement)) {
            return created;
        }
        return statement instanceof AdvanceCounters advance
                ? advance.name()
                : statement instanceof AlterCounters alter
                        ? alter.name()
                        : statement instanceof AddAccounts accounts
                                ? accounts.name()
                                : statement instanceof AddKeys keys ? keys.name() : null;
    }

    private static QualifiedName qualified(QualifiedName name) {
        return new QualifiedName(Objects.requireNonNullElse(name.schema(), "public"), name.name());
    }

    private MarginEstimate estimate(QualifiedName name) {
        return MarginEstimate.of(
                positions.rates().getOrDefault(name, DumpPositions.Rate.NONE), age);
    }

    /** The dump's own margin is a minimum too, because the operator chose it. */
    private long margin(QualifiedName name) {
        return chosenMargin != null
                ? chosenMargin
                : Math.max(positions.margin(), estimate(name).values());
    }

    /**
     * Refuses a cluster in which a sequence has already passed its documents; after {@link #write}.
     */
    public void requireReachable(Connection cluster) throws SQLException {
        for (Map.Entry<QualifiedName, RestoredSequence> each : sequences.entrySet()) {
            if (each.getValue().isPastDocuments(cluster)) {
                throw new StartupException(
                        StartupException.EXIT_FAILURE,
                        "nothing was written: sequence "
                                + each.getKey().toSql()
                                + " of this cluster has skipped a margin or issued later numbers, and never moves back. To keep its gap, leave it out with --exclude, and check it with nextval audit. Only if no client has drawn from it in this cluster, drop it and run the command again");
            }
        }
    }

    /** What the restore does and why, line by line; after {@link #write}. */
    public List<String> report() {
        List<String> lines = new ArrayList<>(verdict.headline());
        lines.add(
                String.format(
                        Locale.ROOT,
                        "The dump was taken at %s, %d h %d min ago.",
                        positions.taken(),
                        age.toHours(),
                        age.toMinutesPart()));
        long idle = 0;
        long idleMargin = 0;
        for (Map.Entry<QualifiedName, RestoredSequence> each : sequences.entrySet()) {
            QualifiedName name = each.getKey();
            MarginEstimate estimate = estimate(name);
            if (documents.has(name)) {
                lines.addAll(each.getValue().report());
            } else if (added.contains(name)) {
                lines.add(
                        String.format(
                                Locale.ROOT,
                                "warning: set --margin or give the documents of %s if it has issued more than %,d values. It is newer than the dump, so its rate is unknown.",
                                name.toSql(),
                                margin(name)));
            } else if (positions
                    .rates()
                    .getOrDefault(name, DumpPositions.Rate.NONE)
                    .equals(DumpPositions.Rate.NONE)) {
                idle++;
                idleMargin = margin(name);
            } else if (margin(name) == estimate.values()) {
                lines.add(
                        String.format(
                                Locale.ROOT,
                                "%s skips %,d values: %s",
                                name.toSql(),
                                margin(name),
                                estimate.calculation()));
            } else {
                lines.add(
                        String.format(
                                Locale.ROOT,
                                "%s%s skips %,d values, as %s says. The estimate is %,d: %s",
                                margin(name) < estimate.values()
                                        ? "warning: check that this margin is enough: "
                                        : "",
                                name.toSql(),
                                margin(name),
                                chosenMargin != null ? "--margin" : "the dump",
                                estimate.values(),
                                estimate.calculation()));
            }
            if (each.getValue().isExhaustedByMargin()) {
                lines.add(
                        "warning: give the documents of "
                                + name.toSql()
                                + ", or widen its range afterwards: the margin exhausts it or some of its counters");
            }
        }
        if (idle > 0) {
            lines.add(
                    String.format(
                            Locale.ROOT,
                            positions.hasRates()
                                    ? "Sequences that issued nothing in the day before the dump skip %,d values: %,d of them."
                                    : "warning: set --margin if a sequence has issued more than %,d values since the dump. That is what sequences without documents skip, because the dump has no rates: %,d of them.",
                            idleMargin,
                            idle));
        }
        return lines;
    }

    /** Whether the user has selected any sequence of the dump; after {@link #write}. */
    public boolean selectsAny() {
        return selected > 0;
    }

    /**
     * Reads the positions back from the cluster, and returns what the operator must do. Call it
     * once, after the load.
     */
    public Verdict verdict(Connection cluster, boolean dryRun) throws SQLException {
        Map<QualifiedName, DumpPages.Sequence> live =
                new DumpPages(cluster).sequences(sequences::containsKey);
        for (Map.Entry<QualifiedName, RestoredSequence> each : sequences.entrySet()) {
            DumpPages.Sequence here = live.get(each.getKey());
            each.getValue()
                    .judge(
                            here == null ? null : LivePositions.read(cluster, here),
                            dryRun,
                            verdict);
        }
        if (!added.isEmpty()) {
            verdict.require(
                    "Repeat the statements that gave the sequences of --changes their owners and privileges. They now belong to the user of this command.");
        }
        return verdict;
    }

    /** Whether a sequence without documents has keys, so that later ones may be lost. */
    public boolean mayLoseKeys() {
        return sequences.values().stream().anyMatch(RestoredSequence::mayLoseKeys);
    }

    @Override
    public void close() {
        sequences.values().forEach(RestoredSequence::close);
    }
}
