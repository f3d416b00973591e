package io.nextval.server.cli.restore;

import io.nextval.server.cli.backup.DumpPositions;
import io.nextval.server.cli.backup.DumpSource;
import io.nextval.server.cli.backup.MarginEstimate;
import io.nextval.server.cli.backup.RecordSpool;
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
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;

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
    private final Verdict verdict = new Verdict();
    private final Map<QualifiedName, RestoredSequence> sequences = new LinkedHashMap<>();

    /** The sequence whose CREATE SEQUENCE was read last. */
    private @Nullable QualifiedName created;

    /**
     * @param margin null to estimate one for each sequence
     */
    public RestorePlan(
            DumpPositions positions,
            DocumentSources documents,
            @Nullable Long margin,
            Instant now) {

        this.positions = positions;
        this.documents = documents;
        this.chosenMargin = margin;
        this.age =
                now.isBefore(positions.taken())
                        ? Duration.ZERO
                        : Duration.between(positions.taken(), now);
    }

    /** Reads the dump and the documents, and writes the statements of the restore. */
    public void write(DumpSource dump, RecordSpool out) throws IOException, SQLException {
        try (RecordSpool keys = new RecordSpool();
                RecordSpool others = new RecordSpool()) {
            // The settings of counters follow their positions, and decide how those are read.
            dump.read(
                    statement -> {
                        survey(statement, sequenceOf(statement));
                        if (!RestoredSequence.marksExhausted(statement)) {
                            (statement instanceof AddKeys ? keys : others).take(statement);
                        }
                    });
            documents.requireKnown(sequences::containsKey, "the dump");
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

    private void survey(Statement statement, @Nullable RestoredSequence sequence)
            throws IOException {
        try {
            if (statement instanceof CreateSequence create) {
                QualifiedName name = qualified(create.name());
                sequences.put(
                        name,
                        new RestoredSequence(name, create, positions, margin(name), documents));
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
                                + " of this cluster has skipped a margin or issued later numbers, and never moves back. If it has issued none, drop it and run the command again; otherwise use nextval reconcile");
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
                                margin(name) < estimate.values() ? "warning: " : "",
                                name.toSql(),
                                margin(name),
                                chosenMargin != null ? "--margin" : "the dump",
                                estimate.values(),
                                estimate.calculation()));
            }
            if (each.getValue().isExhaustedByMargin()) {
                lines.add(
                        "warning: the margin exhausts "
                                + name.toSql()
                                + " or some of its counters; give its documents or a smaller --margin, or widen its range afterwards");
            }
        }
        if (idle > 0) {
            lines.add(
                    String.format(
                            Locale.ROOT,
                            positions.hasRates()
                                    ? "Sequences that issued nothing in the day before the dump skip %,d values: %,d of them."
                                    : "warning: the dump has no rates, so sequences without documents skip %,d values: %,d of them. If one has issued more since the dump, set --margin.",
                            idleMargin,
                            idle));
        }
        return lines;
    }

    /** What the operator must check; after {@link #write}. */
    public Verdict verdict() {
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
