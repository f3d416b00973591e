package io.nextval.numbering.simulation;

import io.nextval.numbering.NumberRef;
import io.nextval.numbering.ledger.KeyedDraws.Call;
import io.nextval.numbering.ledger.KeyedDraws.Drawn;
import io.nextval.numbering.simulation.ModelDatabase.Row;

/**
 * An instance with driver 0.4.0, as far as that is right: it keeps the name that it has derived at
 * its start, and stores a number that another instance has just drawn. It neither voids nor draws
 * again.
 */
final class OldDriver {
    private final World world;
    private final ModelDatabase database;
    private final String name;
    private final boolean takesKnownKeys;

    /**
     * @param takesKnownKeys false if ids are used again, with which that driver repeats numbers
     */
    OldDriver(World world, ModelDatabase database, boolean takesKnownKeys) {
        this.world = world;
        this.database = database;
        this.name = ModelTable.legacyName(World.MAPPING, database);
        this.takesKnownKeys = takesKnownKeys;
    }

    void number(Object id) {
        Row row = database.rows().get(id);
        if (row == null
                || !row.isDue()
                || database.locked.contains(id)
                || database.refused.contains(row.document())) {
            return;
        }
        String key = name + ':' + id;
        Drawn drawn = world.cluster.draw(new Call(key, row.series(), row.date().toString()));
        NumberRef number = NumberRef.ofKey(StateMachineLedger.SEQUENCE, row.series(), key);
        if (drawn.isNew()
                || (takesKnownKeys
                        && drawn.refusal() == null
                        && world.cluster.find(number).isOpen())) {
            world.trace("the old driver stores " + id + "=" + drawn.value());
            database.commit(rows -> rows.put(id, row.with(drawn.value())));
            world.stepped();
            world.guarantee.announced(database, id, drawn.value());
            boolean unused = world.cluster.end(number, null);
        }
    }
}
