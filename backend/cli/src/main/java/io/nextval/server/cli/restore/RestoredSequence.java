package io.nextval.server.cli.restore;

import static java.util.Objects.requireNonNull;

import io.nextval.server.cli.backup.CounterPositions;
import io.nextval.server.cli.backup.CounterSettings;
import io.nextval.server.cli.backup.DumpPositions;
import io.nextval.server.cli.backup.PackedKey;
import io.nextval.server.cli.backup.Position;
import io.nextval.server.cli.documents.DocumentMerge;
import io.nextval.server.cli.documents.DocumentSources;
import io.nextval.server.command.AccountBatch;
import io.nextval.server.command.AccountEntry;
import io.nextval.server.state.Grid;
import io.nextval.sql.Days;
import io.nextval.sql.QualifiedName;
import io.nextval.sql.SequenceDefinition;
import io.nextval.sql.SqlException;
import io.nextval.sql.statement.AccountCall;
import io.nextval.sql.statement.AddAccounts;
import io.nextval.sql.statement.AddKeys;
import io.nextval.sql.statement.AdvanceCounters;
import io.nextval.sql.statement.AlterCounters;
import io.nextval.sql.statement.CreateSequence;
import io.nextval.sql.statement.Select;
import io.nextval.sql.statement.Statement;

import org.jspecify.annotations.Nullable;

import java.io.Closeable;
import java.io.IOException;
import java.io.Writer;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.function.Consumer;

/**
 * One sequence of a {@link RestorePlan}. It sees its statements in three passes: {@link #survey},
 * {@link #collect} and {@link #rewrite}.
 */
final class RestoredSequence implements Closeable {
    private final QualifiedName name;
    private final CreateSequence create;
    private final SequenceDefinition definition;
    private final DumpPositions positions;
    private final long margin;
    private final DocumentSources documents;
    private final @Nullable DocumentMerge merge;
    private CounterSettings settings = CounterSettings.NONE;
    private boolean exhaustedInDump;
    private boolean exhaustedByMargin;
    private boolean hasKeys;

    /**
     * The furthest number of a key or an account, which clients may have drawn while the dump was
     * written.
     */
    private @Nullable Long furthest;

    RestoredSequence(
            QualifiedName name,
            CreateSequence create,
            DumpPositions positions,
            long margin,
            DocumentSources documents)
            throws SqlException {
        this.name = name;
        this.create = create;
        this.definition = create.options().resolve();
        this.positions = positions;
        this.documents = documents;
        this.margin = documents.has(name) ? 0 : margin;
        this.merge =
                documents.has(name)
                        ? new DocumentMerge(
                                name,
                                definition,
                                "on no document at the restore from the dump of "
                                        + positions.taken())
                        : null;
    }

    private boolean hasCounters() {
        return definition.numbering().hasCounters();
    }

    void survey(Statement statement) {
        if (statement instanceof Select || statement instanceof AccountCall) {
            exhaustedInDump = true;
        } else if (statement instanceof AlterCounters alter) {
            settings = settings.with(alter);
        } else if (statement instanceof AddKeys keys) {
            hasKeys = true;
            PackedKey.unpack(keys.packed()).forEach(key -> reach(key.number()));
        } else if (statement instanceof AddAccounts accounts) {
            withoutMargin(AccountBatch.unpack(accounts.packed()))
                    .forEach(entry -> reach(entry.last()));
        }
    }

    private void reach(long number) {
        furthest =
                furthest == null
                        ? number
                        : definition.increment() > 0
                                ? Math.max(furthest, number)
                                : Math.min(furthest, number);
    }

    private static List<AccountEntry> withoutMargin(AccountBatch batch) {
        return batch.entries().stream()
                .filter(entry -> entry.kind() != AccountEntry.Kind.MARGIN)
                .toList();
    }

    /** Gives the merge what the dump knows of the sequence. */
    void collect(Statement statement) {
        if (merge == null) {
            return;
        }
        if (statement instanceof CreateSequence && !hasCounters()) {
            merge.add(ownPosition());
        } else if (statement instanceof AdvanceCounters advance) {
            advance.positions().forEach(position -> merge.add(exact(position)));
        } else if (statement instanceof AddKeys keys) {
            PackedKey.unpack(keys.packed()).forEach(merge::add);
        } else if (statement instanceof AddAccounts accounts) {
            AccountBatch batch = AccountBatch.unpack(accounts.packed());
            withoutMargin(batch).forEach(entry -> merge.add(batch.counter(), entry));
        }
    }

    void merge() throws IOException {
        if (merge != null) {
            merge.merge(documents.of(name), settings, documents.partial());
        }
    }

    /** The position of a sequence without counters. */
    private AdvanceCounters.Position ownPosition() {
        AdvanceCounters.Position exact =
                positions.exact(
                        name,
                        definition,
                        new AdvanceCounters.Position(
                                "", Days.NONE, definition.start(), exhaustedInDump));
        if (furthest == null
                || definition.cycle()
                || furthest < definition.minValue()
                || furthest > definition.maxValue()) {
            return exact;
        }
        Long next = CounterPositions.next(definition, exact);
        Long reached = next == null ? null : new Grid(next, definition.increment()).upTo(furthest);
        return reached == null ? exact : new AdvanceCounters.Position("", Days.NONE, reached, true);
    }

    /** A counter of a closed period has no margin in the dump, and gets none. */
    private boolean isClosed(AdvanceCounters.Position position) {
        return settings.isPeriodClosed(definition.numbering(), position.day());
    }

    private AdvanceCounters.Position exact(AdvanceCounters.Position dumped) {
        return isClosed(dumped) ? dumped : positions.exact(name, definition, dumped);
    }

    /** The statements that replace one of the dump. */
    List<String> rewrite(Statement statement) {
        if (statement instanceof CreateSequence && !hasCounters()) {
            return begin(merge == null ? ownPosition() : merge.positions().get(0));
        } else if (statement instanceof Select || statement instanceof AccountCall) {
            return List.of();
        } else if (statement instanceof AdvanceCounters advance) {
            return merge != null
                    ? List.of()
                    : CounterPositions.statements(
                            name, advance.positions().stream().map(this::skipped).toList());
        } else if (statement instanceof AlterCounters alter
                && alter.setting() != AlterCounters.Setting.CLOSE_BEFORE) {
            // Each sequence with counters has the statement about its quota, but not always a skip.
            return alter.setting() == AlterCounters.Setting.QUOTA
                    ? List.of(
                            alter.toSql(),
                            new AlterCounters(
                                            name,
                                            AlterCounters.Setting.NEW_COUNTERS_SKIP,
                                            newCountersSkip())
                                    .toSql())
                    : List.of();
        } else if (statement instanceof AddAccounts accounts && merge != null) {
            // The merge records its own range, except in a period that was closed during the dump.
            AccountBatch batch = AccountBatch.unpack(accounts.packed());
            boolean closed = settings.isPeriodClosed(definition.numbering(), batch.counter().day());
            return new AccountBatch(
                            false, batch.counter(), closed ? batch.entries() : withoutMargin(batch))
                    .pack().stream().map(packed -> new AddAccounts(name, packed).toSql()).toList();
        }
        return List.of(statement.toSql());
    }

    private List<String> begin(AdvanceCounters.Position from) {
        Position position = Position.of(definition, from.value(), from.called(), margin);
        exhaustedByMargin = position.cut() && margin > 0;
        String creation =
                new CreateSequence(
                                create.name(), false, create.options().withStart(position.value()))
                        .toSql();
        // As in a dump, this says that the last value is used too.
        return position.ended()
                ? List.of(
                        creation,
                        "SELECT advance('"
                                + name.toSql().replace("'", "''")
                                + "', "
                                + position.value()
                                + ")")
                : List.of(creation);
    }

    private AdvanceCounters.Position skipped(AdvanceCounters.Position dumped) {
        AdvanceCounters.Position exact = exact(dumped);
        AdvanceCounters.Position then =
                CounterPositions.skip(definition, exact, isClosed(dumped) ? 0 : margin);
        exhaustedByMargin |=
                CounterPositions.next(definition, exact) != null
                        && CounterPositions.next(definition, then) == null;
        return then;
    }

    /** The documents show every counter that was used, so a new one starts at START. */
    private long newCountersSkip() {
        return merge != null
                ? 0
                : new CounterSettings(
                                Days.NONE, Math.max(0, settings.skip() - positions.margin()), 0)
                        .skipWith(margin);
    }

    /** Writes what the documents add, after all statements of the dump. */
    void writeDocuments(Writer out, Consumer<String> keys) throws IOException {
        if (merge == null) {
            return;
        }
        for (String sql :
                hasCounters()
                        ? CounterPositions.statements(name, merge.positions())
                        : List.<String>of()) {
            out.write(sql + ";\n");
        }
        for (String packed : merge.accountBatches()) {
            out.write(new AddAccounts(name, packed).toSql() + ";\n");
        }
        merge.keyBatches().forEach(packed -> keys.accept(new AddKeys(name, packed).toSql()));
    }

    /**
     * Whether the cluster has this sequence with a margin for its counters, or beyond its last
     * document.
     */
    boolean isPastDocuments(Connection cluster) throws SQLException {
        if (merge == null) {
            return false;
        }
        try (PreparedStatement query =
                cluster.prepareStatement(
                        "SELECT new_counters_skip FROM nextval.sequences WHERE schema = ? AND name = ?")) {
            query.setString(1, requireNonNull(name.schema()));
            query.setString(2, name.name());
            try (ResultSet row = query.executeQuery()) {
                if (!row.next()) {
                    return false;
                } else if (hasCounters()) {
                    return row.getLong(1) > 0;
                }
            }
        }
        try (PreparedStatement query =
                        cluster.prepareStatement(
                                "SELECT last_value, is_called FROM " + name.toSql());
                ResultSet row = query.executeQuery()) {
            row.next();
            Long next =
                    CounterPositions.next(
                            definition,
                            new AdvanceCounters.Position(
                                    "", Days.NONE, row.getLong(1), row.getBoolean(2)));
            Long wanted = CounterPositions.next(definition, merge.positions().get(0));
            return wanted != null
                    && (next == null
                            || Long.compare(next, wanted) == Long.signum(definition.increment()));
        }
    }

    List<String> report() {
        return requireNonNull(merge).report();
    }

    boolean isExhaustedByMargin() {
        return exhaustedByMargin;
    }

    boolean mayLoseKeys() {
        return hasKeys && merge == null;
    }

    @Override
    public void close() {
        if (merge != null) {
            merge.close();
        }
    }
}
