package io.nextval.server.shards;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/** The shards of one id file and their cluster, with the seeded choices of a test. */
final class Fleet implements AutoCloseable {
    /** The local ids of the first shards start this far apart, so that none is shared yet. */
    private static final long LOCAL_IDS = 2_000_000;

    final Random random;
    final Sequencer sequencer;
    final List<Shard> shards = new ArrayList<>();
    final Path directory;

    private final List<Database> databases = new ArrayList<>();
    private volatile Trap trap = Trap.never();
    private int named;

    enum Copy {
        FILES,
        DUMP,
        SCHEMA
    }

    Fleet(Path directory, long seed) throws InterruptedException {
        this.directory = directory;
        this.random = new Random(seed);
        this.sequencer = new Sequencer(directory);
    }

    /** Starts two shards that insert with local ids. */
    void start(Path programs) throws Exception {
        for (int i = 0; i < 2; i++) {
            Shard shard = add(Database.create(programs, directory));
            for (Table table : Table.values()) {
                shard.execute(table.create(1 + i * LOCAL_IDS));
            }
        }
        admit();
    }

    /** Closes the database at the end. */
    Database keep(Database database) {
        databases.add(database);
        return database;
    }

    /** Adds a database to the id file. It takes no traffic yet. */
    Shard add(Database database) throws IOException {
        Shard shard = new Shard("shard " + ++named, keep(database), () -> trap);
        shards.add(shard);
        list();
        return shard;
    }

    /** Adds a copy of a shard, made while that inserts. */
    Shard addCopy(Shard original, Copy kind) throws Exception {
        Database source = original.database();
        if (kind == Copy.FILES) {
            Shard copy = add(source.copyFiles());
            copy.database().start();
            return copy;
        }
        return add(source.copyDump(kind == Copy.SCHEMA ? "--schema-only" : ""));
    }

    void remove(Shard shard) throws IOException {
        shard.checkThatNoInsertFailed();
        shard.close();
        shards.remove(shard);
        list();
    }

    void list() throws IOException {
        sequencer.list(shards.stream().map(Shard::listedPort).toList(), Table.SEQUENCES);
    }

    /** Sets the trap for the connections that commands open from now on. */
    void set(Trap next) {
        trap = next;
    }

    /** Starts all writers that do not run, and waits for inserts into every shard. */
    void admit() {
        shards.forEach(shard -> shard.admit(random.nextLong()));
        shards.forEach(Shard::awaitInserts);
    }

    void check() throws SQLException {
        for (Table table : Table.values()) {
            assertThat(Duplicates.of(table, shards)).as("the duplicate ids of %s", table).isEmpty();
        }
        shards.forEach(Shard::checkThatNoInsertFailed);
    }

    Shard anyShard() {
        return shards.get(random.nextInt(shards.size()));
    }

    Table anyTable() {
        return Table.any(random);
    }

    @Override
    public void close() throws IOException {
        for (Shard shard : shards) {
            shard.close();
        }
        for (Database database : databases) {
            database.close();
        }
        sequencer.close();
    }
}
