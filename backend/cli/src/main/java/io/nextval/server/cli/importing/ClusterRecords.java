package io.nextval.server.cli.importing;

import io.nextval.server.cli.backup.CounterDump;
import io.nextval.server.cli.backup.live.AccountPages;
import io.nextval.server.cli.backup.live.Definitions;
import io.nextval.server.cli.backup.live.KeyPages;
import io.nextval.server.cli.backup.live.RenamedException;
import io.nextval.server.cli.backup.live.TransferMark;
import io.nextval.server.cli.backup.position.Position;
import io.nextval.server.cli.backup.position.PositionRule;
import io.nextval.server.cli.backup.records.RecordSink;
import io.nextval.server.cli.backup.records.RecordSpool;
import io.nextval.server.cli.ids.ClusterMark;
import io.nextval.server.cli.importing.source.Finding;
import io.nextval.server.cli.importing.source.NextvalCatalog;
import io.nextval.server.cli.importing.source.SourceSequence;
import io.nextval.sql.error.SqlException;
import io.nextval.sql.error.SqlState;
import io.nextval.sql.model.QualifiedName;
import io.nextval.sql.model.SequenceDefinition;
import io.nextval.sql.model.SequenceOptions;
import io.nextval.sql.statement.AddKeys;
import io.nextval.sql.statement.AlterSequenceQuota;
import io.nextval.sql.statement.CommentOnSequence;
import io.nextval.wire.optimizers.RangeMark;

import java.io.IOException;
import java.math.BigInteger;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;

/**
 * The records that an import reads from another Nextval cluster besides the positions of its
 * sequences.
 */
final class ClusterRecords implements Records, AutoCloseable {
    private static final String REASON = "margin of an import from another cluster";

    /** A sequence of the source, and its name in the target cluster. */
    private record Pair(
            QualifiedName here, SourceSequence sequence, SequenceDefinition definition) {
        boolean hasCounters() {
            return definition.numbering().hasCounters();
        }
    }

    private final Connection source;
    private final TransferMark start;

    /** Keyed by the name in the source. */
    private final Map<QualifiedName, Pair> pairs = new LinkedHashMap<>();

    private boolean keysDenied;

    /** A dump of the sequences that have counters, so that each reading finds the same. */
    private final RecordSpool counterDump = new RecordSpool();

    private final Map<String, String> refusals = new HashMap<>();

    /**
     * @param schema where the sequences go
     */
    ClusterRecords(Connection source, List<Finding> findings, String schema) throws SQLException {
        this.source = source;
        this.start = TransferMark.read(source);
        for (Finding finding : findings) {
            if (finding instanceof SourceSequence sequence) {
                QualifiedName there = NextvalCatalog.nameOf(sequence);
                SequenceDefinition definition = Definitions.of(source, there);
                if (definition != null) {
                    pairs.put(
                            there,
                            new Pair(
                                    new QualifiedName(schema, sequence.name()),
                                    sequence,
                                    definition));
                }
            }
        }
    }

    /** Reads the counters and quotas of the source, and returns the loads by target name. */
    Map<String, SequenceLoad> loads(ImportOptions options) throws SQLException, IOException {
        Map<QualifiedName, DumpedCounters> counters = readCounters();
        Map<String, SequenceLoad> loads = new LinkedHashMap<>();
        for (Pair pair : pairs.values()) {
            SourceSequence sequence = pair.sequence();
            BigInteger last = sequence.last();
            long value = (last == null ? sequence.next() : last).longValueExact();
            PositionRule rule = new PositionRule(pair.definition(), options.margin());
            Position position = rule.continued(value, last != null);
            if (position.cut() && !pair.hasCounters()) {
                refusals.put(sequence.name(), Importer.marginBeyond(sequence, options.margin()));
            }
            SequenceLoad load =
                    new SequenceLoad(
                            sequence.source(),
                            last,
                            pair.here(),
                            withCache(pair.definition(), options.cache()),
                            position,
                            counters.get(pair.here()),
                            options);
            if (pair.definition().loading()) {
                load.leaveUnfinished();
            }
            loads.put(sequence.name(), load);
        }
        readQuotas(loads);
        for (QualifiedName name : ClusterMark.all(source)) {
            Pair pair = pairs.get(name);
            if (pair != null) {
                Objects.requireNonNull(loads.get(pair.here().name()))
                        .add(new CommentOnSequence(pair.here(), RangeMark.UNKNOWN.addTo(null)));
            }
        }
        return loads;
    }

    /** The definition with the CACHE that the user asked for, if it can have one. */
    private static SequenceDefinition withCache(SequenceDefinition original, int cache) {
        if (cache == 0 || original.accounts() || !original.numbering().isNone()) {
            return original;
        }
        try {
            return SequenceOptions.of(original).withCache(cache).resolve();
        } catch (SqlException e) {
            throw new IllegalArgumentException("CACHE " + cache + " is invalid", e);
        }
    }

    private Map<QualifiedName, DumpedCounters> readCounters() throws SQLException, IOException {
        Map<QualifiedName, Pair> withCounters = new LinkedHashMap<>(pairs);
        withCounters.values().removeIf(pair -> !pair.hasCounters());
        if (withCounters.isEmpty()) {
            return Map.of();
        }

        String problem = "it was dropped in the source during the import";
        try {
            dumpCounters(withCounters);
        } catch (SQLException e) {
            if (!SqlState.INSUFFICIENT_PRIVILEGE.equals(e.getSQLState())) {
                throw e;
            }
            problem = "only a superuser of the source can read its counters";
        }
        Map<QualifiedName, DumpedCounters> dumped =
                new DumpRecords(counterDump).survey(name -> true).counters();
        for (Pair pair : withCounters.values()) {
            if (!dumped.containsKey(pair.here())) {
                refusals.put(pair.here().name(), problem);
            }
        }
        return dumped;
    }

    private void dumpCounters(Map<QualifiedName, Pair> sequences) throws SQLException, IOException {
        CounterDump dump = new CounterDump(source, 0, REASON);
        try (RecordSpool held = new RecordSpool()) {
            KeyPages.read(
                    source,
                    keys -> {
                        Pair pair = sequences.get(keys.name());
                        if (pair != null) {
                            held.take(new AddKeys(pair.here(), keys.packed()));
                        }
                    });
            for (Map.Entry<QualifiedName, Pair> entry : sequences.entrySet()) {
                Pair pair = entry.getValue();
                dump.write(entry.getKey(), pair.here(), pair.definition(), counterDump);
            }
            held.read(counterDump);
        }
    }

    /** Why sequences cannot be imported, by target name; complete after {@link #loads}. */
    Map<String, String> refusals() {
        return refusals;
    }

    @Override
    public void close() {
        counterDump.close();
    }

    /**
     * Whether the source's user may not read its keys; the keys in accounts are imported anyway.
     */
    boolean keysDenied() {
        return keysDenied;
    }

    @Override
    public void read(Predicate<QualifiedName> wanted, RecordSink to)
            throws SQLException, IOException {
        try (RecordSpool lastKeys = new RecordSpool()) {
            readKeys(wanted, to, lastKeys);
            new DumpRecords(counterDump).read(wanted, to);
            readAccounts(wanted, to);
            lastKeys.read(to);
        }
        RenamedException.check(source, start);
    }

    private void readKeys(Predicate<QualifiedName> wanted, RecordSink first, RecordSink last)
            throws SQLException, IOException {
        try {
            KeyPages.read(
                    source,
                    keys -> {
                        Pair pair = pairs.get(keys.name());
                        if (pair != null && !pair.hasCounters() && wanted.test(pair.here())) {
                            RecordSink to =
                                    KeyPages.followAccounts(pair.definition()) ? last : first;
                            to.take(new AddKeys(pair.here(), keys.packed()));
                        }
                    });
        } catch (SQLException e) {
            if (!SqlState.INSUFFICIENT_PRIVILEGE.equals(e.getSQLState())) {
                throw e;
            }
            keysDenied = true;
        }
    }

    private void readAccounts(Predicate<QualifiedName> wanted, RecordSink to)
            throws SQLException, IOException {
        AccountPages accounts = new AccountPages(source);
        for (Map.Entry<QualifiedName, Pair> entry : pairs.entrySet()) {
            Pair pair = entry.getValue();
            SourceSequence sequence = pair.sequence();
            if (pair.definition().accounts() && !pair.hasCounters() && wanted.test(pair.here())) {
                Long next =
                        sequence.isPast(sequence.next())
                                ? null
                                : (Long) sequence.next().longValue();
                accounts.read(
                        new AccountPages.Source(
                                entry.getKey(), pair.definition().increment(), next, null),
                        pair.here(),
                        REASON,
                        to);
            }
        }
    }

    private void readQuotas(Map<String, SequenceLoad> loads) throws SQLException {
        try (java.sql.Statement query = source.createStatement();
                ResultSet rows =
                        query.executeQuery(
                                "SELECT schema, name, keys_quota, accounts_quota FROM nextval.sequence_usage WHERE keys_quota <> 'default' OR accounts_quota <> 'default'")) {
            while (rows.next()) {
                Pair pair = pairs.get(new QualifiedName(rows.getString(1), rows.getString(2)));
                if (pair != null) {
                    Objects.requireNonNull(loads.get(pair.here().name()))
                            .add(
                                    new AlterSequenceQuota(
                                            pair.here(),
                                            limit(rows.getString(3)),
                                            limit(rows.getString(4))));
                }
            }
        } catch (SQLException e) {
            if (!SqlState.UNDEFINED_TABLE.equals(e.getSQLState())) {
                throw e;
            }
        }
    }

    private static long limit(String text) {
        return switch (text) {
            case "default" -> AlterSequenceQuota.DEFAULT;
            case "unlimited" -> AlterSequenceQuota.UNLIMITED;
            default -> Long.parseLong(text);
        };
    }
}
