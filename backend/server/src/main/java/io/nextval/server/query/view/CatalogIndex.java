package io.nextval.server.query.view;

import io.nextval.server.query.run.Execution;
import io.nextval.server.query.run.QueryData;
import io.nextval.server.query.run.SequenceRow;
import io.nextval.sql.QualifiedName;

import org.jspecify.annotations.Nullable;

import java.util.HashMap;
import java.util.Map;

/** The sequences of one run by oid and by name, for functions that are called for each row. */
public final class CatalogIndex {
    private final Map<Long, SequenceRow> byOid = new HashMap<>();
    private final Map<QualifiedName, SequenceRow> byName = new HashMap<>();

    private CatalogIndex(QueryData snapshot) {
        for (SequenceRow row : snapshot.sequences()) {
            byOid.put(row.info().id(), row);
            byName.put(new QualifiedName(row.schema(), row.name()), row);
        }
    }

    public static CatalogIndex of(Execution run) {
        return run.once(CatalogIndex.class, () -> new CatalogIndex(run.snapshot()));
    }

    public @Nullable SequenceRow sequence(long oid) {
        return byOid.get(oid);
    }

    public @Nullable SequenceRow sequence(QualifiedName name) {
        return byName.get(name);
    }
}
