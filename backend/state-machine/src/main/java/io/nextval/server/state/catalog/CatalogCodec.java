package io.nextval.server.state.catalog;

import io.nextval.server.command.NodeCodec;
import io.nextval.server.command.value.CommandLimits;
import io.nextval.server.command.value.NodeRecord;
import io.nextval.server.command.value.Privileges;
import io.nextval.server.state.access.GrantsCodec;
import io.nextval.server.state.access.UsersCodec;
import io.nextval.server.state.blocks.DroppedBlocksCodec;
import io.nextval.server.state.snapshot.SnapshotFormat;
import io.nextval.server.state.value.Answers;
import io.nextval.server.state.value.SlotRuns;
import io.nextval.server.state.value.Slots;
import io.nextval.server.state.value.StateLimits;
import io.nextval.server.state.view.Access;
import io.nextval.server.state.view.SchemaInfo;
import io.nextval.wire.SlotRun;
import io.nextval.wire.codec.ByteReader;
import io.nextval.wire.codec.ByteWriter;

import java.util.ArrayList;
import java.util.List;

/** Reads and writes the catalog section of a snapshot, see {@link SnapshotFormat}. Stateless. */
public final class CatalogCodec {
    private CatalogCodec() {}

    public static void write(ByteWriter out, int version, Catalog catalog) {
        out.writeUnsigned(catalog.nodes().records().size());
        for (NodeRecord node : catalog.nodes().records()) {
            NodeCodec.write(out, node);
        }
        out.writeUnsigned(catalog.slots().size());
        for (SlotRun run : catalog.slots()) {
            out.writeUnsigned(run.firstSlot());
            out.writeUnsigned(run.lastSlot());
            out.writeSigned(run.group());
        }
        List<SchemaInfo> schemas = catalog.schemas().list();
        out.writeUnsigned(catalog.schemas().lastId());
        out.writeUnsigned(schemas.size() - 1); // all but public
        for (SchemaInfo schema : schemas) {
            if (schema.id() != 0) {
                out.writeText(schema.name());
                out.writeUnsigned(schema.id());
                GrantsCodec.write(out, schema.access());
            }
        }
        GrantsCodec.write(out, catalog.schemas().publicSchema().access());
        DroppedBlocksCodec.writeOfSchemas(out, catalog.schemas().droppedBlocks());
        UsersCodec.write(out, version, catalog.users());
        TaskQueueCodec.write(out, catalog.tasks());
        if (version >= SnapshotFormat.WITH_MEMBERS) {
            NodesCodec.write(out, catalog.nodes());
        }
        if (version >= SnapshotFormat.WITH_TRANSFERS) {
            PlacementCodec.write(out, version, catalog.placement());
        }
    }

    public static void read(ByteReader in, int version, Catalog catalog, long logTimeMillis) {
        readNodes(in, catalog);
        readSlots(in, catalog);
        readSchemas(in, catalog.schemas());
        DroppedBlocksCodec.readOfSchemas(in, logTimeMillis, catalog.schemas().droppedBlocks());
        UsersCodec.read(in, version, catalog.users());
        TaskQueueCodec.read(in, catalog.tasks(), catalog.schemas());
        if (version >= SnapshotFormat.WITH_MEMBERS) {
            NodesCodec.read(in, catalog.nodes());
        }
        if (version >= SnapshotFormat.WITH_TRANSFERS) {
            PlacementCodec.read(in, version, catalog.placement());
        }
    }

    /** True if nothing was ever recorded. */
    public static boolean blank(Catalog catalog) {
        return catalog.nodes().list().isEmpty()
                && catalog.nodes().plain()
                && catalog.slots().isEmpty()
                && catalog.schemas().lastId() == 0
                && catalog.schemas().droppedBlocks().isEmpty()
                && catalog.schemas().publicSchema().access().equals(Access.NOBODYS)
                && catalog.users().lastId() == 0
                && catalog.tasks().lastId() == 0;
    }

    private static void readNodes(ByteReader in, Catalog catalog) {
        int nodes = in.readCount(StateLimits.NODES_MAX, 20, "node count");
        String before = null;
        for (int i = 0; i < nodes; i++) {
            NodeRecord node = NodeCodec.read(in);
            in.require(
                    before == null || before.compareTo(node.id()) < 0,
                    "node \"" + node.id() + "\" is out of order");
            in.require(catalog.nodes().record(node) == Answers.DONE, "node refused");
            before = node.id();
        }
    }

    private static void readSlots(ByteReader in, Catalog catalog) {
        int count = in.readCount(Slots.COUNT, 3, "slot run count");
        List<SlotRun> runs = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            int first = (int) in.readUpTo(Slots.COUNT - 1, "first slot");
            int last = (int) in.readUpTo(Slots.COUNT - 1, "last slot");
            long group = in.readSigned("group");
            in.require(group == (int) group, "group " + group + " is impossible,");
            runs.add(new SlotRun(first, last, (int) group));
        }
        String problem = SlotRuns.problemOf(runs);
        in.require(problem == null, problem + ",");
        catalog.placement().assign(runs);
    }

    private static void readSchemas(ByteReader in, Schemas schemas) {
        schemas.setLastId(in.readUpTo(Long.MAX_VALUE, "last schema id"));
        int count = in.readCount(StateLimits.SCHEMAS_MAX - 1, 2, "schema count");
        String before = null;
        for (int i = 0; i < count; i++) {
            String name = in.readText(CommandLimits.NAME_BYTES_MAX, "schema name");
            long id = in.readUpTo(schemas.lastId(), "schema id");
            in.require(
                    before == null || before.compareTo(name) < 0,
                    "schema \"" + name + "\" is out of order");
            in.require(
                    id != 0 && schemas.find(name) == null && !Schemas.reserved(name),
                    "schema \"" + name + "\" is not one that can be created,");
            schemas.put(new SchemaInfo(name, id).with(readAccess(in)));
            before = name;
        }
        in.require(schemas.idsDiffer(), "two schemas with one id,");
        schemas.put(schemas.publicSchema().with(readAccess(in)));
    }

    private static Access readAccess(ByteReader in) {
        return GrantsCodec.read(in, Privileges.ON_SCHEMA);
    }
}
