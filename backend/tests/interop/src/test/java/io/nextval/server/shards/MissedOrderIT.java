package io.nextval.server.shards;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.server.cli.importing.ImportRun;
import io.nextval.server.shards.Duplicates.Run;
import io.nextval.testkit.Seed;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.nio.file.Path;
import java.sql.SQLException;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;

/**
 * A database takes traffic before the command has seen it, and repeats ids. The command then runs
 * beside the inserts. It must exit with 1, name every duplicate, and let no further one arise.
 */
@Timeout(120)
@Tag("nightly")
final class MissedOrderIT {
    private static final Pattern IDS = Pattern.compile("the ids (\\d+) to (\\d+)");

    @TempDir private Path directory = Path.of("");

    private interface Mistake {
        void make(Fleet fleet) throws Exception;
    }

    @ParameterizedTest
    @EnumSource
    void aCopyTakesTraffic(Fleet.Copy kind) throws Exception {
        run(fleet -> fleet.addCopy(fleet.anyShard(), kind));
    }

    @Test
    void aSequenceWithoutBoundsEntersAnotherRange() throws Exception {
        run(fleet -> enterTheOtherRange(fleet, false));
    }

    @Test
    void aRecreatedSequenceEntersAnotherRange() throws Exception {
        run(fleet -> enterTheOtherRange(fleet, true));
    }

    @Test
    void tablesAreCreatedAnewInBothShards() throws Exception {
        run(
                fleet -> {
                    for (Shard shard : fleet.shards) {
                        shard.halt();
                        shard.execute(
                                "DROP TABLE orders, items, tickets; DROP SEQUENCE tickets_seq");
                        createTables(shard);
                    }
                });
    }

    @Test
    void anEmptyDatabaseTakesTraffic() throws Exception {
        Path programs = PostgresBuild.SYSTEM.programs();
        run(fleet -> createTables(fleet.add(Database.create(programs, directory))));
    }

    private static void createTables(Shard shard) throws SQLException {
        for (Table table : Table.values()) {
            shard.execute(table.create(1));
        }
    }

    /** The shard with the lower range skips to the start of the other's. */
    private static void enterTheOtherRange(Fleet fleet, boolean recreates) throws SQLException {
        for (Table table : Table.values()) {
            Shard first = fleet.shards.get(0);
            Shard second = fleet.shards.get(1);
            Shard lower = first.minimum(table) < second.minimum(table) ? first : second;
            long other = Math.max(first.minimum(table), second.minimum(table));
            lower.halt();
            lower.execute(recreates ? table.recreate() : table.strip());
            lower.execute("SELECT setval('%s', %d)".formatted(table.sequence(), other));
        }
    }

    private void run(Mistake mistake) throws Exception {
        try (Fleet fleet = new Fleet(directory, Seed.next("MissedOrderIT"))) {
            fleet.start(PostgresBuild.SYSTEM.programs());
            fleet.sequencer.apply();
            fleet.admit();
            mistake.make(fleet);
            while (hasATableWithoutDuplicates(fleet)) {
                fleet.admit();
                fleet.shards.forEach(Shard::checkThatNoInsertFailed);
            }

            ImportRun repair = fleet.sequencer.tryApply();
            fleet.admit();
            fleet.sequencer.apply();
            fleet.admit();

            assertThat(repair.exitCode()).as("%s", repair).isOne();
            for (Table table : Table.values()) {
                List<Run> named = named(repair, table);
                assertThat(Duplicates.of(table, fleet.shards))
                        .as("the duplicates of %s, after%n%s", table, repair.err())
                        .allMatch(ids -> covers(named, ids), "named");
                for (Shard shard : fleet.shards) {
                    long position = shard.position(table);
                    assertThat(covers(named, new Run(position, position, "")))
                            .as("%s still issues named ids of %s", shard, table)
                            .isFalse();
                }
            }
            fleet.shards.forEach(Shard::checkThatNoInsertFailed);
        }
    }

    private static boolean hasATableWithoutDuplicates(Fleet fleet) throws SQLException {
        for (Table table : Table.values()) {
            if (Duplicates.of(table, fleet.shards).isEmpty()) {
                return true;
            }
        }
        return false;
    }

    private static List<Run> named(ImportRun repair, Table table) {
        return repair.err()
                .lines()
                .filter(line -> line.contains(table.sequence()))
                .flatMap(line -> IDS.matcher(line).results())
                .map(ids -> new Run(Long.parseLong(ids.group(1)), Long.parseLong(ids.group(2)), ""))
                .sorted(Comparator.comparingLong(Run::first))
                .toList();
    }

    private static boolean covers(List<Run> sorted, Run ids) {
        long next = ids.first();
        for (Run run : sorted) {
            if (run.first() <= next) {
                next = Math.max(next, run.last() + 1);
            }
        }
        return next > ids.last();
    }
}
