package io.nextval.numbering.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import static java.util.Objects.requireNonNull;

import io.nextval.numbering.NumberRef;
import io.nextval.numbering.ledger.Account;
import io.nextval.numbering.ledger.KeyedDraws.Call;
import io.nextval.numbering.simulation.ModelDatabase.Row;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

import java.time.LocalDate;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * JUnit extension: a {@link World} without faults, in which a test arranges a table and its
 * accounts, and then sees what one instance decides. The rows are of the series {@code a}, whose
 * numbers are {@code a-27-1} and so on.
 */
final class Scene implements AfterEachCallback {
    static final LocalDate DAY = LocalDate.of(2027, 3, 1);

    /** A name that the table would not take from its server. */
    static final String NAME = "invoice.code@earlier";

    /** The name that the table takes from its server, until that restarts. */
    static final String FRESH = "invoice.code@east";

    final World world;
    final ModelDatabase database;

    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final boolean hasUuids;
    private int documents;

    private Scene(boolean hasUuids) {
        this.hasUuids = hasUuids;
        long seed = 0;
        World found;
        do {
            found =
                    new World(
                            seed++,
                            Set.of(Event.ERASURE, Event.SUMMARIES),
                            threads,
                            new TreeMap<>());
        } while (found.hasUuids != hasUuids);
        this.world = found;
        this.database = new ModelDatabase(world.time, "east", "system");
        world.endFaults();
        world.databases.add(database);
    }

    static Scene withIntegerIds() {
        return new Scene(false);
    }

    static Scene withUuids() {
        return new Scene(true);
    }

    @Override
    public void afterEach(ExtensionContext context) {
        world.time.end();
        threads.shutdownNow();
    }

    Object id(long id) {
        return hasUuids ? new UUID(id, 0) : (Object) id;
    }

    String key(String name, long id) {
        return name + ':' + id(id);
    }

    /** Commits a new document, which replaces any row with its id. */
    void insert(long id, String series, LocalDate date, @Nullable String number) {
        Row row = new Row(id(id), ++documents, series, date, true, number);
        database.commit(rows -> rows.put(row.id(), row));
    }

    void insertDue(long id) {
        insert(id, "a", DAY, null);
    }

    /** Commits rows whose numbers are from before Nextval. */
    void insertOld(long firstId, long lastId, String series) {
        for (long id = firstId; id <= lastId; id++) {
            insert(id, series, DAY, "old-" + id);
        }
    }

    /** Commits rows with the next numbers, which are settled under a name. */
    void insertSettled(String name, long firstId, long lastId) {
        for (long id = firstId; id <= lastId; id++) {
            insert(id, "a", DAY, settle(key(name, id), "a"));
        }
    }

    String draw(String key, String series) {
        return world.cluster.draw(new Call(key, series, DAY.toString())).value();
    }

    String settle(String key, String series) {
        String number = draw(key, series);
        end(key, series, null);
        return number;
    }

    /** Settles a number, or voids it if there is a reason. */
    void end(String key, String series, @Nullable String reason) {
        assertThat(
                        world.cluster.end(
                                NumberRef.ofKey(StateMachineLedger.SEQUENCE, series, key), reason))
                .isTrue();
    }

    void erase(long id) {
        database.commit(rows -> rows.computeIfPresent(id(id), (key, row) -> row.with(null)));
    }

    void delete(long firstId, long lastId) {
        for (long each = firstId; each <= lastId; each++) {
            Object id = id(each);
            database.commit(rows -> rows.remove(id));
        }
    }

    /** Has the cluster summarize all numbers that are settled now. */
    void summarize() {
        run(60);
        assertThat(world.cluster.summarize()).isPositive();
    }

    /** Starts an instance, and gives it the time for every decision that waits for no other. */
    void start() {
        world.start(database);
        run(3);
    }

    /** Lets the running instance search the table again. */
    void search() {
        run(11);
    }

    void run(int seconds) {
        world.time.runUntil(world.time.now() + World.seconds(seconds));
    }

    Instance instance() {
        return world.instances.get(world.instances.size() - 1);
    }

    @Nullable String number(long id) {
        return requireNonNull(database.rows().get(id(id))).number();
    }

    /** The key of the number that a row has. */
    String keyOf(long id) {
        return world.cluster
                .everyAccount()
                .filter(account -> account.code().equals(number(id)))
                .map(Account::key)
                .findFirst()
                .orElse("none");
    }

    /** The last warning about a row; empty if there was none. */
    String warning(long id) {
        return instance().warnings.getOrDefault(id(id).toString(), "");
    }

    void assertHeld(long id, String reason) {
        assertThat(number(id)).isNull();
        assertThat(warning(id)).contains(" is held: ", reason);
    }
}
