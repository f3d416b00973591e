package io.nextval.server.cli.restore;

import io.nextval.server.cli.backup.DumpPositions;
import io.nextval.server.cli.backup.SequenceChanges;
import io.nextval.server.cli.backup.live.DumpPages;
import io.nextval.server.cli.backup.live.LivePositions;
import io.nextval.server.cli.backup.position.MissingMargins;
import io.nextval.server.cli.backup.records.DumpSource;
import io.nextval.server.cli.backup.records.RecordSpool;
import io.nextval.server.cli.documents.merge.RestoreVerdict;
import io.nextval.server.cli.documents.source.PositionSources;
import io.nextval.server.config.StartupException;
import io.nextval.sql.error.SqlException;
import io.nextval.sql.model.QualifiedName;
import io.nextval.sql.statement.AddAccounts;
import io.nextval.sql.statement.AddKeys;
import io.nextval.sql.statement.AdvanceCounters;
import io.nextval.sql.statement.AlterCounters;
import io.nextval.sql.statement.AlterSequence;
import io.nextval.sql.statement.CommentOnSequence;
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
    private final PositionSources sources;
    private final Instant now;
    private final RestoreVerdict verdict;
    private final RestoreScope scope;
    private final Map<QualifiedName, RestoredSequence> sequences = new LinkedHashMap<>();

    /** The sequences that are newer than the dump. */
    private final Set<QualifiedName> added = new LinkedHashSet<>();

    /** All sequences of the dump and of the changes. */
    private final Set<QualifiedName> names = new LinkedHashSet<>();

    /** How many sequences of the dump the user has selected, the kept ones included. */
    private long selected;

    /** The sequence whose CREATE SEQUENCE was read last. */
    private @Nullable QualifiedName created;

    public RestorePlan(
            DumpPositions positions, PositionSources sources, RestoreScope scope, Instant now) {
        this.positions = positions;
        this.sources = sources;
        this.scope = scope;
        this.now = now;
        this.verdict =
                new RestoreVerdict(
                        "before you start the applications", sources.margins().lostRows());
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
            if (names.isEmpty()) {
                return;
            }
            sources.requireKnown(
                    names,
                    "the dump",
                    "write ALTER SEQUENCE former_name RENAME TO %s to a file, and add --changes FILE");
            MissingMargins missing = new MissingMargins();
            for (RestoredSequence sequence : sequences.values()) {
                sequence.decideMargin(now, missing);
            }
            missing.requireNone(sources.margins().lostRows());
            if (!sources.documents().bySequence().isEmpty()) {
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
            for (RestoredSequence sequence : sequences.values()) {
                sequence.endLoading(out);
            }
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
            sequence.rewrite(statement, now, out);
        }
    }

    private void survey(Statement statement, @Nullable RestoredSequence sequence, ChangedDump dump)
            throws IOException {
        try {
            if (statement instanceof CreateSequence create) {
                QualifiedName name = qualified(create.name());
                names.add(name);
                selected += scope.selected().test(name) ? 1 : 0;
                if (scope.loads(name)) {
                    sequences.put(
                            name,
                            new RestoredSequence(
                                    name, create, positions, dump.isNew(name), sources));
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
                || statement instanceof CommentOnSequence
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
                                + " of this cluster has skipped a margin or issued later numbers, and never moves back. If the database has lost rows, add --lost-rows. To keep its gap, leave it out with --exclude, and check it with nextval audit. Only if the database has lost no rows, and no client has drawn from it in this cluster, drop it and run the command again; see docs/reference/disasters.md#repeating-a-restore");
            }
        }
    }

    /** What the restore does and why, line by line; after {@link #write}. */
    public List<String> report() {
        List<String> lines = new ArrayList<>(verdict.headline());
        Duration age = Duration.between(positions.taken(), now);
        lines.add(
                String.format(
                        Locale.ROOT,
                        "The dump was taken at %s, %d h %d min %s.",
                        positions.taken(),
                        age.abs().toHours(),
                        age.abs().toMinutesPart(),
                        age.isNegative() ? "in the future" : "ago"));
        if (!positions.hasRates()) {
            lines.add(
                    "The margins ignore how busy each sequence was, because the dump has no rates.");
        }
        sequences.values().forEach(sequence -> lines.addAll(sequence.report()));
        return lines;
    }

    /** What the accounts record for a margin. */
    public String reason() {
        return RestoredSequence.reason(sources, positions);
    }

    /** Whether neither the dump nor the changes have a sequence; after {@link #write}. */
    public boolean isEmpty() {
        return names.isEmpty();
    }

    /** Whether the user has selected any sequence of the dump; after {@link #write}. */
    public boolean selectsAny() {
        return selected > 0;
    }

    /**
     * Reads the positions back from the cluster, and returns what the operator must do. Call it
     * once, after the load.
     */
    public RestoreVerdict verdict(Connection cluster, boolean dryRun) throws SQLException {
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
        for (QualifiedName name : added) {
            RestoredSequence newer = Objects.requireNonNull(sequences.get(name));
            sequences.entrySet().stream()
                    .filter(
                            each ->
                                    !added.contains(each.getKey())
                                            && newer.maySucceed(each.getValue()))
                    .findFirst()
                    .ifPresent(
                            twin ->
                                    verdict.require(
                                            "Check that %s is not %s under a new name. If it is, give --changes its RENAME in place of the CREATE, which can issue numbers twice."
                                                    .formatted(
                                                            name.toSql(), twin.getKey().toSql())));
        }
        if (!added.isEmpty()) {
            verdict.require(
                    "Repeat the statements that gave the sequences that the dump lacks their owners and privileges. They now belong to the user of this command.");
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
