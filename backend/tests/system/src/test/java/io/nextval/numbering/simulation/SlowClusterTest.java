package io.nextval.numbering.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.numbering.ledger.KeyedDraws.Call;
import io.nextval.numbering.simulation.ModelDatabase.Row;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.time.LocalDate;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/**
 * Many tenants have a due row, and the cluster answers slowly. A pass with a lookup for each tenant
 * takes too long to store its numbers.
 */
@Timeout(120)
final class SlowClusterTest {
    private static final int TENANTS = 200;
    private static final LocalDate DAY = LocalDate.of(2027, 3, 1);

    private final ExecutorService threads = Executors.newCachedThreadPool();

    @AfterEach
    void stopThreads() {
        threads.shutdownNow();
    }

    @Test
    void numbersTheRowsOfAnInstanceThatDiedAfterItsDraw() {
        World world = new World(1, Set.of(), threads, new TreeMap<>());
        ModelDatabase database = commitARowOfEachTenant(world);
        for (Row row : database.rows().values()) {
            String key = World.MAPPING + '@' + database.incarnation + ':' + row.id();
            var unused = world.cluster.draw(new Call(key, row.series(), DAY.toString()));
        }

        assertThatAllRowsGetNumbers(world, 150);
    }

    @Test
    void needsNoLookupForEachTenantIfNothingIsSummarized() {
        World world = new World(1, Set.of(Event.SUMMARIES), threads, new TreeMap<>());
        ModelDatabase unused = commitARowOfEachTenant(world);

        assertThatAllRowsGetNumbers(world, 5);
    }

    private static ModelDatabase commitARowOfEachTenant(World world) {
        assertThat(world.hasUuids).isFalse();
        world.endFaults();
        ModelDatabase database = world.open("east");
        for (int tenant = 1; tenant <= TENANTS; tenant++) {
            Row row = new Row(database.nextId(), tenant, "t" + tenant, DAY, true, null);
            database.commit(rows -> rows.put(row.id(), row));
        }
        return database;
    }

    private static void assertThatAllRowsGetNumbers(World world, int seconds) {
        world.clusterCallNanos = TimeUnit.MILLISECONDS.toNanos(60);
        // The lookups alone can take longer than the guarantee allows a fast cluster.
        world.clusterCalmSince = World.seconds(seconds);
        try {
            world.time.runUntil(world.clusterCalmSince);
            assertThat(world.hasDueRows()).as("some rows have no number").isFalse();
            world.guarantee.checkEnd();
        } finally {
            world.time.end();
        }
    }
}
