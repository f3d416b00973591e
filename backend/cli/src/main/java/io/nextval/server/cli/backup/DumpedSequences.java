package io.nextval.server.cli.backup;

import io.nextval.server.cli.backup.live.Definitions;
import io.nextval.server.cli.backup.position.MarginRule;
import io.nextval.server.cli.backup.position.MissingMargins;
import io.nextval.server.cli.ids.ClusterMark;
import io.nextval.sql.error.SqlException;
import io.nextval.sql.model.Days;
import io.nextval.sql.model.QualifiedName;
import io.nextval.sql.model.SequenceDefinition;
import io.nextval.sql.statement.AccountCall;
import io.nextval.sql.statement.AddKeys;
import io.nextval.sql.statement.AdvanceCounters;
import io.nextval.sql.statement.CommentOnSequence;
import io.nextval.sql.statement.CreateSequence;
import io.nextval.sql.statement.Select;
import io.nextval.sql.statement.Statement;
import io.nextval.wire.optimizers.RangeMark;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Takes the statements of a dump, and finds the sequences that an import or a script would load
 * with a guessed margin. One thread.
 */
public final class DumpedSequences {
    private final Map<QualifiedName, SequenceDefinition> definitions = new LinkedHashMap<>();
    private final Set<QualifiedName> withKeys = new HashSet<>();
    private final Set<QualifiedName> exhausted = new HashSet<>();
    private final Set<QualifiedName> ranged = new LinkedHashSet<>();
    private @Nullable QualifiedName created;

    /** Whether {@link #take} may need a statement. */
    public static boolean needs(String sql) {
        return sql.contains("CREATE SEQUENCE ")
                || sql.contains(" ADD KEYS ")
                || sql.contains("COMMENT ON SEQUENCE ")
                || sql.startsWith("SELECT ");
    }

    public boolean hasKeys(QualifiedName name) {
        return withKeys.contains(name);
    }

    /** The sequences with ranges, for which no margin of a dump counts. */
    public Set<QualifiedName> ranged() {
        return ranged;
    }

    /**
     * Returns why an import must not load the sequences with ranges. Only one that a restore or
     * {@code nextval ranges} has completed in the cluster is past them.
     */
    public Optional<String> refusalOfRanges(Connection cluster, Predicate<QualifiedName> loaded)
            throws SQLException {
        MissingMargins missing = new MissingMargins();
        for (QualifiedName name : ranged.stream().filter(loaded).toList()) {
            SequenceDefinition here = Definitions.of(cluster, name);
            if (here == null || here.loading() || !ClusterMark.isSet(cluster, name)) {
                missing.addRanged(name);
            }
        }
        return missing.isEmpty() ? Optional.empty() : Optional.of(missing.referToRestore());
    }

    /** A margin that the user gave the dump counts, unless the sequence's rate has outgrown it. */
    public MissingMargins missingMargins(DumpPositions positions, Predicate<QualifiedName> loaded) {
        MissingMargins missing = new MissingMargins();
        Instant now = Instant.now();
        definitions.forEach(
                (name, definition) -> {
                    MarginRule.Known known = known(name, definition, positions, now);
                    long estimate = MarginRule.estimate(known.rate(), known.age(), 0).values();
                    boolean isOutgrown = estimate > Math.max(MarginRule.VALUES_MIN, known.least());
                    if (loaded.test(name)
                            && (known.least() == MarginRule.VALUES_MIN || isOutgrown)) {
                        missing.check(name, known, MarginRule.byDefault(known), false);
                    }
                });
        return missing;
    }

    private MarginRule.Known known(
            QualifiedName name, SequenceDefinition dumped, DumpPositions positions, Instant now) {
        AdvanceCounters.Position inStatement =
                new AdvanceCounters.Position(
                        "", Days.NONE, dumped.start(), exhausted.contains(name));
        return positions.known(
                name,
                dumped,
                positions.exact(name, dumped, inStatement),
                withKeys.contains(name),
                now);
    }

    public void take(Statement statement) throws IOException {
        if (statement instanceof CreateSequence create) {
            created = create.name();
            try {
                definitions.put(create.name(), create.options().resolve());
            } catch (SqlException e) {
                throw new IOException(
                        "the definition of sequence %s is invalid: %s"
                                .formatted(create.name().toSql(), e.getMessage()),
                        e);
            }
        } else if (statement instanceof AddKeys keys) {
            withKeys.add(keys.name());
        } else if (statement instanceof CommentOnSequence comment
                && RangeMark.isIn(comment.comment())) {
            ranged.add(comment.name());
        } else if (created != null
                && (statement instanceof Select || statement instanceof AccountCall)) {
            exhausted.add(created);
        }
    }
}
