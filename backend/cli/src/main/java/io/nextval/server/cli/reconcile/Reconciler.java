package io.nextval.server.cli.reconcile;

import io.nextval.jdbc.SqlErrorDetail;
import io.nextval.server.cli.backup.KeyIndex;
import io.nextval.server.command.AccountBatch;
import io.nextval.server.command.AccountEntry;
import io.nextval.server.command.CommandLimits;
import io.nextval.server.command.PackedKeys;
import io.nextval.server.monitoring.instruments.LogText;
import io.nextval.server.state.KeyId;
import io.nextval.sql.QualifiedName;
import io.nextval.sql.SequenceDefinition;
import io.nextval.sql.SqlState;
import io.nextval.sql.statement.AddAccounts;
import io.nextval.sql.statement.AddKeys;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Gives a sequence the keys of numbers that it has skipped or issued. All pairs are compared with
 * each other and with the cluster before the first is written.
 */
public final class Reconciler {

    private final Connection cluster;
    private final QualifiedName name;
    private final SequenceDefinition definition;
    private final List<Pair> pairs = new ArrayList<>();
    private final List<Pair> unknown = new ArrayList<>();
    private final List<String> conflicts = new ArrayList<>();

    /**
     * @param name with its schema
     */
    public Reconciler(Connection cluster, QualifiedName name, SequenceDefinition definition) {
        this.cluster = cluster;
        this.name = name;
        this.definition = definition;
    }

    /** The conflicts, in words; if there are none, {@link #load} may follow. Changes nothing. */
    public List<String> check(List<Pair> all) throws SQLException, IOException {
        Comparator<Pair> ascending = Comparator.comparingLong(Pair::number);
        Map<String, Pair> byKey = new HashMap<>();
        for (Pair pair :
                all.stream()
                        .sorted(definition.increment() > 0 ? ascending : ascending.reversed())
                        .toList()) {
            Pair sameKey = byKey.putIfAbsent(pair.key(), pair);
            Pair before = pairs.isEmpty() ? null : pairs.get(pairs.size() - 1);
            if (sameKey != null && sameKey.number() != pair.number()) {
                conflict(
                        pair,
                        "line " + sameKey.line() + " gives the key number " + sameKey.number());
            } else if (sameKey == null && before != null && before.number() == pair.number()) {
                conflict(pair, "line " + before.line() + " gives the number another key");
            } else if (sameKey == null) {
                pairs.add(pair);
            }
        }
        checkKeys();
        checkStart();
        checkPosition();
        if (conflicts.isEmpty() && definition.accounts()) {
            checkAccounts();
        }
        return conflicts;
    }

    private void conflict(Pair pair, String why) {
        conflicts.add(
                "line "
                        + pair.line()
                        + ", key "
                        + LogText.quoted(pair.key())
                        + ", number "
                        + pair.number()
                        + ": "
                        + why);
    }

    private void checkKeys() throws SQLException, IOException {
        KeyIndex known = KeyIndex.of(cluster, name::equals).getOrDefault(name, new KeyIndex());
        for (Pair pair : pairs) {
            Long number = known.numberOf(KeyId.hash(pair.key()));
            if (number != null && number != pair.number()) {
                conflict(pair, "the key already has number " + number + " in the cluster");
            } else if (number == null && !definition.cycle() && known.hasNumber(pair.number())) {
                conflict(pair, "the number already has another key in the cluster");
            } else if (number == null) {
                unknown.add(pair);
            }
        }
    }

    private void checkStart() {
        for (Pair pair : unknown) {
            if (!definition.cycle()
                    && Long.compare(pair.number(), definition.start())
                                    * Long.signum(definition.increment())
                            < 0) {
                conflict(
                        pair,
                        "the sequence starts at "
                                + definition.start()
                                + "; if the number is right, first run ALTER SEQUENCE "
                                + name.toSql()
                                + " START WITH "
                                + pairs.get(0).number());
            }
        }
    }

    private void checkPosition() throws SQLException {
        long furthest = pairs.get(pairs.size() - 1).number();
        try (java.sql.Statement statement = cluster.createStatement();
                ResultSet row =
                        statement.executeQuery(
                                "SELECT last_value, is_called FROM " + name.toSql())) {
            row.next();
            int order =
                    Long.compare(furthest, row.getLong(1)) * Long.signum(definition.increment());
            if (!definition.cycle() && (order > 0 || (order == 0 && !row.getBoolean(2)))) {
                conflict(
                        pairs.get(pairs.size() - 1),
                        "the sequence would issue this number again; if it is right, first run SELECT advance('"
                                + name.toSql().replace("'", "''")
                                + "', "
                                + furthest
                                + ")");
            }
        }
    }

    private void checkAccounts() throws SQLException {
        for (String packed : accounts(true)) {
            try {
                execute(new AddAccounts(name, packed).toSql());
            } catch (SQLException e) {
                if (!SqlState.UNIQUE_VIOLATION.equals(e.getSQLState())) {
                    throw e;
                }
                conflicts.add(SqlErrorDetail.of(e).message().replaceAll("\\p{Cntrl}", " "));
            }
        }
    }

    /** How many different pairs there are. */
    public int size() {
        return pairs.size();
    }

    /** How many of their keys the sequence did not know. */
    public int unknown() {
        return unknown.size();
    }

    /** Writes the pairs; the same again changes nothing. */
    public void load() throws SQLException {
        if (definition.accounts()) {
            for (String packed : accounts(false)) {
                execute(new AddAccounts(name, packed).toSql());
            }
            return;
        }
        for (int from = 0; from < unknown.size(); from += CommandLimits.ADDED_KEYS_MAX) {
            List<Pair> some =
                    unknown.subList(
                            from, Math.min(unknown.size(), from + CommandLimits.ADDED_KEYS_MAX));
            ByteBuffer packed = ByteBuffer.allocate(some.size() * PackedKeys.KEY_BYTES);
            for (Pair pair : some) {
                KeyId hash = KeyId.hash(pair.key());
                packed.putLong(hash.high()).putLong(hash.low()).putLong(pair.number()).putInt(0);
            }
            execute(
                    new AddKeys(name, PackedKeys.write(packed.array(), 0, packed.capacity()))
                            .toSql());
        }
    }

    private List<String> accounts(boolean checkOnly) {
        return new AccountBatch(
                        checkOnly,
                        pairs.stream()
                                .map(pair -> AccountEntry.stored(pair.number(), pair.key()))
                                .toList())
                .pack();
    }

    private void execute(String sql) throws SQLException {
        try (java.sql.Statement statement = cluster.createStatement()) {
            statement.execute(sql);
        }
    }
}
