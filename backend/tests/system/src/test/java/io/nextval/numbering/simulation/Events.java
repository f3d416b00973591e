package io.nextval.numbering.simulation;

import io.nextval.numbering.simulation.ModelDatabase.Row;

import java.util.List;

/** Makes the {@link Event}s of a run happen. */
record Events(World world) {
    void happen(Event event, ModelDatabase database) {
        world.trace(event + " of " + database.label);
        List<Row> before = List.copyOf(database.rows().values());
        List<Row> numbered = before.stream().filter(row -> row.number() != null).toList();
        switch (event) {
            case UPGRADE -> {
                database.systemIdentifier = "system" + world.time.now();
                database.restart();
                world.start(database);
            }
            case NEW_MAPPING -> {
                world.useMapping(World.NEW_MAPPING);
                world.start(database);
            }
            case FULL_QUOTA -> fillQuota();
            case FILTER ->
                    before.stream()
                            .filter(row -> world.random.nextInt(3) == 0)
                            .forEach(row -> world.obstruct(database, database.hidden, row.id()));
            case ERASURE -> {
                if (!numbered.isEmpty()) {
                    erase(database, world.any(numbered).id());
                }
            }
            case FAILOVER ->
                    database.restore(
                            database.rowsAgo(
                                    world.random.nextLong(
                                            World.seconds(world.cluster.summarizes() ? 40 : 8))));
            case COPY -> copy(database);
            case TWIN,
                    STALE_READS,
                    OLD_DRIVER,
                    CHANGE,
                    SUMMARIES -> {} // these last for the whole run
        }
        world.guarantee.lostNumbers(database, before);
    }

    /** Aims some events at the milliseconds in which a row is being numbered. */
    void afterCommit(ModelDatabase database, Object id) {
        for (Event event : world.events) {
            if (world.random.nextInt(8) == 0) {
                world.time.after(world.random.nextInt(40_000_000), () -> hit(event, database, id));
            }
        }
    }

    private void hit(Event event, ModelDatabase database, Object id) {
        List<Row> before = List.copyOf(database.rows().values());
        Row row = database.rows().get(id);
        if (row == null) {
            return;
        } else if (event == Event.FILTER) {
            world.trace("a filter hides " + id);
            world.obstruct(database, database.hidden, id);
        } else if (event == Event.ERASURE) {
            erase(database, id);
        } else if (event == Event.CHANGE
                && row.number() == null
                && world.guarantee.announcedNumber(row.document()) == null) {
            world.trace("the application changes " + id);
            Row redated =
                    new Row(
                            id,
                            row.document(),
                            row.series(),
                            row.date().plusDays(1),
                            row.isFinal(),
                            null);
            boolean deletes = world.random.nextBoolean();
            database.commit(rows -> rows.compute(id, (key, old) -> deletes ? null : redated));
        }
        world.guarantee.lostNumbers(database, before);
    }

    private void erase(ModelDatabase database, Object id) {
        world.trace("an old instance erases the number of " + id);
        database.commit(rows -> rows.computeIfPresent(id, (key, row) -> row.with(null)));
    }

    private void fillQuota() {
        long nanos = World.seconds(1 + world.random.nextInt(15));
        world.cluster.setQuota(world.cluster.accounts().size());
        world.clusterCalmSince = Math.max(world.clusterCalmSince, world.time.now() + nanos);
        world.time.after(nanos, () -> world.cluster.setQuota(-1));
    }

    private void copy(ModelDatabase original) {
        ModelDatabase copy = world.open("copy");
        copy.systemIdentifier = original.systemIdentifier;
        copy.refused.addAll(original.refused);
        copy.restore(original.rows());
        world.guarantee.copied(copy);
    }
}
