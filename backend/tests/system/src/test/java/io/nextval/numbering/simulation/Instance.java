package io.nextval.numbering.simulation;

import static java.util.Objects.requireNonNull;

import io.nextval.numbering.Document;
import io.nextval.numbering.Log;
import io.nextval.numbering.inferred.InferredKeys;
import io.nextval.numbering.numberer.Numberer;
import io.nextval.numbering.simulation.ModelDatabase.Row;

import java.sql.SQLException;
import java.time.Duration;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.logging.Logger;

/** One instance of the application, with the real numbering of a table without a key. */
final class Instance {
    final FaultyProcess process;
    final ModelDatabase database;
    final Numberer numberer;

    /** The last warning about each row, by the text of its id. */
    final Map<String, String> warnings = new HashMap<>();

    private final World world;
    private final VirtualTime time;

    Instance(World world, String label, ModelDatabase database, String mapping, boolean hasUuids) {
        this.world = world;
        this.time = world.time;
        this.process =
                new FaultyProcess(label, world, time, world.random, () -> world.killed(this));
        this.database = database;

        Logger logger = Logger.getAnonymousLogger();
        logger.setFilter(record -> logged(record.getMessage()));
        ModelTable table = new ModelTable(this, mapping, hasUuids);
        StateMachineLedger ledger = new StateMachineLedger(this, world.cluster, world.guarantee);
        this.numberer =
                new Numberer(
                        table,
                        parts -> new InferredKeys(parts, table, ledger),
                        ledger,
                        this::listen,
                        new Log(logger),
                        new Numberer.Host(process, process, List::of),
                        Duration.ofNanos(World.INTERVAL));
    }

    LocalDate recentAfter() {
        return world.recentAfter;
    }

    private boolean logged(String message) {
        if (process.isRunning()) {
            world.trace(process.label + " logs: " + message);
            // The warning about a lost row can follow that about a new row with the same id.
            if (message.startsWith("invoice ") && !message.contains("has disappeared")) {
                warnings.put(message.split(" ", -1)[1], message);
            }
            world.guarantee.logged(message);
        }
        return false;
    }

    private void listen(Document document) {
        process.callListener(
                () ->
                        world.guarantee.announced(
                                database, document.id(), requireNonNull(document.number())),
                () -> {
                    Row row = database.rows().get(document.id());
                    return row != null && world.hanging.contains(row.document());
                });
    }

    <T> T callDatabase(String what, FaultyProcess.Call<T> call) throws SQLException {
        return process.callDatabase(what, call);
    }

    <T> T callCluster(String what, FaultyProcess.Call<T> call) throws SQLException {
        if (world.clusterCallNanos > 0) {
            time.sleep(world.clusterCallNanos);
        }
        return process.callCluster(what, call);
    }
}
