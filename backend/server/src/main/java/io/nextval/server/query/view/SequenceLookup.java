package io.nextval.server.query.view;

import io.nextval.server.query.run.Execution;
import io.nextval.server.query.run.QueryData;
import io.nextval.server.query.run.SequenceRow;
import io.nextval.sql.model.QualifiedName;

import org.jspecify.annotations.Nullable;

import java.util.HashMap;
import java.util.Map;

/**
 * Indexes the sequences of one execution by OID and by name, for functions that run once per row.
 */
public final class SequenceLookup {
    private final Map<Long, SequenceRow> byOid = new HashMap<>();
    private final Map<QualifiedName, SequenceRow> byName = new HashMap<>();

    private SequenceLookup(QueryData data) {
        for (SequenceRow row : data.sequences()) {
            byOid.put(row.info().id(), row);
            byName.put(new QualifiedName(row.schema(), row.name()), row);
        }
    }

    public static SequenceLookup of(Execution run) {
        return run.once(SequenceLookup.class, () -> new SequenceLookup(run.data()));
    }

    public @Nullable SequenceRow sequence(long oid) {
        return byOid.get(oid);
    }

    public @Nullable SequenceRow sequence(QualifiedName name) {
        return byName.get(name);
    }
}
