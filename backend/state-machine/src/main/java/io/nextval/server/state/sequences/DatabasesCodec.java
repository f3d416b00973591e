package io.nextval.server.state.sequences;

import io.nextval.server.command.value.CommandLimits;
import io.nextval.server.state.blocks.BlockLeases;
import io.nextval.server.state.snapshot.SnapshotFormat;
import io.nextval.server.state.value.SequenceName;
import io.nextval.server.state.value.StateLimits;
import io.nextval.wire.codec.ByteReader;
import io.nextval.wire.codec.ByteWriter;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The {@link Databases} in a snapshot, see {@link SnapshotFormat}. */
final class DatabasesCodec {
    private DatabasesCodec() {}

    static void write(ByteWriter out, Databases databases) {
        out.writeUnsigned(databases.forgottenUntilMillis());
        out.writeUnsigned(databases.all().size());
        for (Map.Entry<SequenceName, List<Databases.Use>> of : databases.all()) {
            out.writeText(of.getKey().schema());
            out.writeText(of.getKey().name());
            out.writeUnsigned(of.getValue().size());
            for (Databases.Use use : of.getValue()) {
                out.writeText(use.database());
                out.writeUnsigned(use.seenMillis());
            }
        }
    }

    static void read(ByteReader in, long logTimeMillis, Databases databases) {
        long latest = BlockLeases.until(logTimeMillis, StateLimits.DATABASE_RETENTION_MILLIS);
        databases.setForgottenUntilMillis(in.readUpTo(latest, "end of forgotten databases"));
        int count = in.readCount(StateLimits.DATABASES_PER_GROUP_MAX, 5, "count of used names");
        long before = 0;
        Set<SequenceName> names = new HashSet<>();
        for (int i = 0; i < count; i++) {
            String schema = in.readText(CommandLimits.NAME_BYTES_MAX, "schema of a used name");
            String name = in.readText(CommandLimits.NAME_BYTES_MAX, "used name");
            SequenceName used = new SequenceName(schema, name);
            in.require(names.add(used), "databases of " + used.display() + " are listed twice");
            List<Databases.Use> uses = uses(in, logTimeMillis);
            long seen = uses.get(uses.size() - 1).seenMillis();
            in.require(seen >= before, "used names out of order");
            before = seen;
            databases.put(used, uses);
        }
        in.require(databases.uses() <= StateLimits.DATABASES_PER_GROUP_MAX, "too many databases");
    }

    private static List<Databases.Use> uses(ByteReader in, long logTimeMillis) {
        int count = in.readCount(StateLimits.DATABASES_PER_SEQUENCE_MAX, 2, "database count");
        in.require(count > 0, "a used name without a database,");
        List<Databases.Use> uses = new ArrayList<>(count);
        Set<String> labels = new HashSet<>();
        long before = 0;
        for (int i = 0; i < count; i++) {
            String database = in.readText(CommandLimits.NAME_BYTES_MAX, "database");
            long seen = in.readUpTo(logTimeMillis, "when a database was seen");
            in.require(labels.add(database) && seen >= before, "databases out of order");
            before = seen;
            uses.add(new Databases.Use(database, seen));
        }
        return uses;
    }
}
