package io.nextval.server.state.catalog;

import io.nextval.server.command.value.SchemaRef;
import io.nextval.server.state.blocks.DroppedBlocks;
import io.nextval.server.state.memory.HeapBytes;
import io.nextval.server.state.value.Answer;
import io.nextval.server.state.value.Answers;
import io.nextval.server.state.value.BrokenStateException;
import io.nextval.server.state.value.Refusals;
import io.nextval.server.state.value.StateLimits;
import io.nextval.server.state.view.SchemaInfo;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.TreeMap;

/**
 * The catalog's schemas. The schema {@code public} always exists, with id 0; other ids start at 1
 * and are never reused. Changed by the applying thread only; {@link #list} is thread-safe.
 */
public final class Schemas {
    static final String PUBLIC = "public";

    private static final SchemaInfo NEW_PUBLIC = new SchemaInfo(PUBLIC, 0);

    private final TreeMap<String, SchemaInfo> byName = new TreeMap<>();
    private final DroppedBlocks<String> droppedBlocks = new DroppedBlocks<>();
    private long lastId;
    private long heapBytes;
    private volatile List<SchemaInfo> list = List.of();

    Schemas() {
        put(NEW_PUBLIC);
    }

    Answer create(String name, boolean ifNotExists, long owner, long roomBytes) {
        if (reserved(name)) {
            return CatalogRefusals.reservedSchema(name);
        }
        if (byName.containsKey(name)) {
            return ifNotExists ? Answers.schemaExists(name) : CatalogRefusals.schemaExists(name);
        }
        if (byName.size() >= StateLimits.SCHEMAS_MAX) {
            return CatalogRefusals.tooManySchemas();
        } else if (HeapBytes.NAMED_ENTRY + HeapBytes.characters(name) > roomBytes) {
            return Refusals.noMemory("another schema");
        }
        lastId = Math.addExact(lastId, 1);
        put(new SchemaInfo(name, lastId, owner, List.of()));
        return Answers.DONE;
    }

    /** Whether the name is reserved for system schemas. */
    static boolean reserved(String name) {
        return name.startsWith("pg_")
                || name.equals("information_schema")
                || name.equals("nextval");
    }

    @Nullable SchemaRef find(String name) {
        SchemaInfo schema = byName.get(name);
        return schema == null ? null : new SchemaRef(schema.id(), name);
    }

    @Nullable SchemaInfo info(String name) {
        return byName.get(name);
    }

    SchemaInfo publicSchema() {
        return byName.getOrDefault(PUBLIC, NEW_PUBLIC);
    }

    void remove(SchemaRef schema) {
        SchemaInfo known = byName.remove(schema.name());
        if (known == null || known.id() != schema.id()) {
            throw new BrokenStateException("schema " + schema + " was dropped by another task");
        }
        publish();
    }

    /** The leases of sequences in dropped schemas, by schema name. */
    DroppedBlocks<String> droppedBlocks() {
        return droppedBlocks;
    }

    void put(SchemaInfo schema) {
        byName.put(schema.name(), schema);
        publish();
    }

    boolean idsDiffer() {
        return byName.values().stream().map(SchemaInfo::id).distinct().count() == byName.size();
    }

    private void publish() {
        list = List.copyOf(byName.values());
        heapBytes = 0;
        for (SchemaInfo schema : list) {
            heapBytes +=
                    schema.id() == 0
                            ? 0
                            : HeapBytes.NAMED_ENTRY + HeapBytes.characters(schema.name());
            heapBytes += (long) schema.grants().size() * HeapBytes.GRANT;
        }
    }

    /** The size of the schemas, by {@link HeapBytes}. Every group has public, so it is free. */
    long heapBytes() {
        return heapBytes + droppedBlocks.heapBytes();
    }

    /** By name. Thread-safe. */
    public List<SchemaInfo> list() {
        return list;
    }

    long lastId() {
        return lastId;
    }

    void setLastId(long id) {
        lastId = id;
    }
}
