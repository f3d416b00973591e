package io.nextval.server.cli.backup;

import io.nextval.server.command.AccountBatch;
import io.nextval.server.command.AccountEntry;
import io.nextval.server.command.AdvanceCountersCommand;
import io.nextval.server.command.CounterChoice;
import io.nextval.sql.Days;
import io.nextval.sql.QualifiedName;
import io.nextval.sql.SequenceDefinition;
import io.nextval.sql.SqlState;
import io.nextval.sql.statement.AddAccounts;
import io.nextval.sql.statement.AddKeys;
import io.nextval.sql.statement.AdvanceCounters;
import io.nextval.sql.statement.AlterCounters;

import org.jspecify.annotations.Nullable;

import java.io.BufferedReader;
import java.io.Closeable;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/**
 * Writes the part of a dump that restores counters: their positions, accounts, settings and keys.
 * The caller passes all keys first, and then writes each sequence.
 *
 * <p>Clients create counters while a dump is written. Keys are therefore read before the positions,
 * so that the dump has the counter of every key. They can only be loaded after the positions, so
 * they wait in a private temporary file. CLOSE BEFORE is taken from the last page, because it frees
 * counters that the pages may then lack.
 */
public final class CounterDump implements Closeable {
    private final Connection cluster;
    private final long margin;
    private final String reason;
    private final StringBuilder exactPositions = new StringBuilder();
    private @Nullable Path keysFile;
    private @Nullable Writer keys;

    /**
     * Creates a dump.
     *
     * @param reason what the accounts record for the margin
     */
    public CounterDump(Connection cluster, long margin, String reason) {
        this.cluster = cluster;
        this.margin = margin;
        this.reason = reason;
    }

    /** Keeps keys of counters for {@link #writeKeys}. */
    public void hold(AddKeys some) throws IOException {
        if (keys == null) {
            keysFile = Files.createTempFile("nextval-keys-", ".sql");
            keysFile.toFile().deleteOnExit();
            keys = Files.newBufferedWriter(keysFile);
        }
        keys.write(some.toSql() + ";\n");
    }

    /**
     * Writes the counters of a sequence, or nothing more once it is dropped.
     *
     * @param as its name in the statements
     * @return whether the margin covers all remaining values of a counter
     */
    public boolean write(
            QualifiedName name, QualifiedName as, SequenceDefinition definition, Writer out)
            throws SQLException, IOException {
        CounterPages pages = new CounterPages(cluster, name, definition.accounts());
        boolean cut = false;
        try {
            while (pages.hasNext()) {
                List<CounterPages.Counter> page = pages.next();
                cut |= writePage(as, definition, page, pages.settings(), out);
            }
        } catch (SQLException e) {
            if (SqlState.UNDEFINED_TABLE.equals(e.getSQLState())) {
                return false;
            }
            throw e;
        }
        CounterSettings settings = pages.settings();
        long skip = new PositionRule(definition, settings, margin).newCountersSkip();
        if (skip > 0) {
            out.write(
                    new AlterCounters(as, AlterCounters.Setting.NEW_COUNTERS_SKIP, skip).toSql()
                            + ";\n");
        }
        if (settings.closedBefore() != Days.NONE) {
            out.write(
                    new AlterCounters(
                                            as,
                                            AlterCounters.Setting.CLOSE_BEFORE,
                                            settings.closedBefore())
                                    .toSql()
                            + ";\n");
        }
        out.write(
                new AlterCounters(as, AlterCounters.Setting.QUOTA, settings.quota()).toSql()
                        + ";\n");
        return cut || Position.of(definition, definition.start(), false, skip).cut();
    }

    private boolean writePage(
            QualifiedName name,
            SequenceDefinition definition,
            List<CounterPages.Counter> page,
            CounterSettings settings,
            Writer out)
            throws IOException {
        List<AdvanceCounters.Position> positions = new ArrayList<>();
        PositionRule rule = new PositionRule(definition, settings, margin);
        boolean cut = false;
        for (CounterPages.Counter counter : page) {
            AdvanceCounters.Position now = counter.position();
            positions.add(rule.continued(now));
            Long next = CounterPositions.next(definition, now);
            if (rule.exhausts(now)) {
                cut = true;
                exactPositions.append(DumpPositions.line(name, now));
            }
            if (definition.accounts()
                    && !rule.isClosed(now.day())
                    && next != null
                    && !counter.moreAccounts()) {
                counter.accounts().add(AccountEntry.margin(next, reason));
            }
        }
        for (String sql : CounterPositions.statements(name, positions)) {
            out.write(sql + ";\n");
        }
        for (CounterPages.Counter counter : page) {
            CounterChoice choice = AdvanceCountersCommand.choice(counter.position());
            for (String packed : new AccountBatch(false, choice, counter.accounts()).pack()) {
                out.write(new AddAccounts(name, packed).toSql() + ";\n");
            }
        }
        return cut;
    }

    /** The lines of {@link DumpPositions} for the counters that the margin has exhausted. */
    String exactPositions() {
        return exactPositions.toString();
    }

    /** Writes the keys that were held; after all sequences. */
    public void writeKeys(Writer out) throws IOException {
        if (keys != null && keysFile != null) {
            keys.close();
            try (BufferedReader in = Files.newBufferedReader(keysFile)) {
                in.transferTo(out);
            }
        }
    }

    @Override
    public void close() throws IOException {
        if (keys != null && keysFile != null) {
            keys.close();
            Files.deleteIfExists(keysFile);
        }
    }
}
