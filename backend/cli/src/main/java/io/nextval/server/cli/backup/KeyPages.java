package io.nextval.server.cli.backup;

import io.nextval.server.command.PackedKeys;
import io.nextval.server.state.Slots;
import io.nextval.sql.QualifiedName;
import io.nextval.sql.SqlState;
import io.nextval.sql.statement.AddKeys;

import java.io.IOException;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Reads the keys of a cluster, a part at a time, as statements that give them to another one.
 *
 * <p>Of each sequence, a part has exactly the keys whose hashes begin with one byte. That byte
 * changes when the sequence goes to another group, so a pass over all parts can then return some
 * keys twice and others not at all. The reader therefore remembers which bytes it has passed on for
 * each sequence, and repeats the pass for the slots that moved during it. Regrouping moves no slot
 * twice, so two passes usually suffice.
 */
public final class KeyPages {
    private static final int PASSES_MAX = 100;

    /** Takes the keys of one sequence, some at a time. */
    public interface Sink {
        void take(AddKeys keys) throws SQLException, IOException;
    }

    private final Connection cluster;
    private final Sink to;

    /** The slots that have not yet stayed in their group for a whole pass. */
    private final BitSet pending = new BitSet();

    /** The first bytes of the hashes that were passed on, by sequence. */
    private final Map<QualifiedName, BitSet> given = new HashMap<>();

    private KeyPages(Connection cluster, Sink to) {
        this.cluster = cluster;
        this.to = to;
    }

    /**
     * Gives each key once; none of a cluster that knows none. The keys of a sequence that is
     * renamed meanwhile may come under both names.
     *
     * @throws SQLException 42501 if the user is no superuser
     */
    public static void read(Connection cluster, Sink to) throws SQLException, IOException {
        new KeyPages(cluster, to).read();
    }

    private void read() throws SQLException, IOException {
        pending.set(0, Slots.COUNT);
        TransferMark before = TransferMark.read(cluster);
        for (int passes = 0; !pending.isEmpty(); passes++) {
            if (passes == PASSES_MAX) {
                throw new SQLException(
                        "sequences were moved or renamed during each of "
                                + PASSES_MAX
                                + " attempts to read their keys; try again when nextval.moves shows no planned moves",
                        SqlState.OBJECT_IN_USE);
            }
            readParts();
            TransferMark after = TransferMark.read(cluster);
            pending.and(after.movedSince(before));
            before = after;
        }
    }

    private void readParts() throws SQLException, IOException {
        try (Statement statement = cluster.createStatement()) {
            for (int part = 0; ; part++) {
                List<AddKeys> keys = new ArrayList<>();
                try (ResultSet rows = statement.executeQuery("SHOW KEYS PART " + part)) {
                    while (rows.next()) {
                        if (pending.get(Slots.of(rows.getString(1), rows.getString(2)))) {
                            QualifiedName name =
                                    new QualifiedName(rows.getString(1), rows.getString(2));
                            keys.add(new AddKeys(name, rows.getString(3)));
                        }
                    }
                } catch (SQLException e) {
                    String state = String.valueOf(e.getSQLState());
                    boolean older =
                            part == 0
                                    && (state.startsWith("426")
                                            || state.equals(SqlState.UNDEFINED_OBJECT));
                    if (older || state.equals(SqlState.INVALID_PARAMETER_VALUE)) {
                        return;
                    }
                    throw e;
                }
                give(keys);
            }
        }
    }

    /** A part can have several rows of one sequence, so all are compared before any is noted. */
    private void give(List<AddKeys> part) throws SQLException, IOException {
        List<AddKeys> fresh =
                part.stream().filter(keys -> !givenOf(keys).get(firstByte(keys))).toList();
        for (AddKeys keys : fresh) {
            givenOf(keys).set(firstByte(keys));
            to.take(keys);
        }
    }

    private BitSet givenOf(AddKeys keys) {
        return given.computeIfAbsent(keys.name(), name -> new BitSet());
    }

    private static int firstByte(AddKeys keys) {
        return (int) (PackedKeys.read(keys.packed()).getLong() >>> (Long.SIZE - Byte.SIZE));
    }
}
