package io.nextval.server.cli.importing;

import static io.nextval.testkit.Sql.execute;
import static io.nextval.testkit.Sql.next;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.testkit.Seed;
import io.nextval.testkit.Size;
import io.nextval.testkit.Sql;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.Random;
import java.util.Set;
import java.util.stream.LongStream;

/**
 * Generated histories of a sequence of ids, with aged id files, deleted rows, changed increments
 * and repeated restores. No id comes twice, and more evidence never lowers a position.
 */
@Timeout(300)
@Tag("thorough")
@Tag("sized")
final class GeneratedIdRestoreIT {
    private static final String CLUSTER = "jdbc:nextval:mem:GeneratedIdRestoreIT";
    private static final List<String> EVIDENCE = List.of("", "orders.id", "orders.id, refunds.id");

    @TempDir private Path directory = Path.of("");

    /** Every id that an application has got, stored or not. */
    private final Set<Long> issued = new HashSet<>();

    private Random random = new Random(0);
    private String shop = "";
    private int increment;
    private boolean endsAtItsValue;

    /** Where the dump's statements continue; empty unless it was taken with a margin. */
    private OptionalLong exactPosition = OptionalLong.empty();

    static LongStream seeds() {
        return new Random(Seed.next("GeneratedIdRestoreIT")).longs(Size.of(6, 60));
    }

    @AfterEach
    void drop() throws SQLException {
        execute(CLUSTER, "DROP SEQUENCE IF EXISTS ids");
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void repeatsNoIdAndEvidenceOnlyRaisesThePosition(long seed) throws Exception {
        random = new Random(seed);
        shop = "jdbc:sqlite:" + directory.resolve("shop");
        increment = List.of(1, 5, 50).get(random.nextInt(3));
        endsAtItsValue = random.nextBoolean();
        execute(shop, "CREATE TABLE orders (id INTEGER)");
        execute(shop, "CREATE TABLE refunds (id INTEGER)");
        execute(CLUSTER, "CREATE SEQUENCE ids START 1000 INCREMENT " + increment);
        for (int loss = 0; loss < 2; loss++) {
            // Without a margin, only complete evidence is safe.
            boolean isExact = random.nextInt(3) == 0;
            work(isExact);
            takeDump();
            if (random.nextBoolean()) {
                increment *= 2;
                execute(CLUSTER, "ALTER SEQUENCE ids INCREMENT " + increment);
            }
            work(isExact);
            restoreEachWay(isExact);
            execute(CLUSTER, "ALTER SEQUENCE ids INCREMENT " + increment);
            work(isExact);
        }
    }

    private void takeDump() throws SQLException {
        int kind = random.nextInt(4);
        if (kind == 3) {
            run("dump", CLUSTER, "-o", dump());
            exactPosition = OptionalLong.empty();
            return;
        }
        long margin = List.of(0, 1_000, 100_000).get(kind);
        run("dump", CLUSTER, "-o", dump(), "--margin=" + margin);
        long last = Long.parseLong(Sql.rows(CLUSTER, "SELECT last_value FROM ids").get(0));
        exactPosition = margin == 0 ? OptionalLong.of(last + increment) : OptionalLong.empty();
    }

    private void restoreEachWay(boolean isExact) throws Exception {
        List<Long> positions = new ArrayList<>();
        for (String columns : EVIDENCE) {
            restoreAnew(columns, isExact);
            positions.add(next(CLUSTER, "ids"));
        }
        assertThat(positions).as("the positions with more and more evidence").isSorted();

        if (!isExact && exactPosition.isPresent()) {
            assertThat(positions.get(0)).isEqualTo(exactPosition.getAsLong());
        }

        // An exact copy lacks the later ids, so the history goes on with an id file.
        int least = exactPosition.isPresent() ? 1 : 0;
        int chosen = isExact ? EVIDENCE.size() - 1 : random.nextInt(least, EVIDENCE.size());
        restoreAnew(EVIDENCE.get(chosen), isExact);
        String position = "SELECT last_value, is_called FROM ids";
        List<String> first = Sql.rows(CLUSTER, position);
        restore(EVIDENCE.get(chosen), isExact);
        assertThat(Sql.rows(CLUSTER, position)).as("after a repeated restore").isEqualTo(first);
    }

    /** Draws blocks, as Hibernate's pooled and pooled-lo do, and stores some of their ids. */
    private void work(boolean storesAll) throws SQLException {
        for (int blocks = 1 + random.nextInt(8); blocks > 0; blocks--) {
            long value = next(CLUSTER, "ids");
            long first = endsAtItsValue ? value - increment + 1 : value;
            for (long id = first; id < first + increment; id++) {
                assertThat(issued.add(id)).as("id %d is new", id).isTrue();
            }
            if (storesAll || random.nextInt(4) > 0) {
                execute(
                        shop,
                        "INSERT INTO %s VALUES (%d)".formatted(table(), first + increment - 1));
            }
        }
        if (!storesAll && random.nextBoolean()) {
            execute(
                    shop,
                    "DELETE FROM %1$s WHERE id > (SELECT avg(id) FROM %1$s)".formatted(table()));
        }
    }

    private String table() {
        return random.nextBoolean() ? "orders" : "refunds";
    }

    private void restoreAnew(String columns, boolean isExact) throws Exception {
        drop();
        restore(columns, isExact);
    }

    private void restore(String columns, boolean isExact) throws IOException {
        List<String> command = new ArrayList<>(List.of("restore", CLUSTER, "--dump", dump()));
        if (!columns.isEmpty()) {
            String text = "database = %s\nsequence = ids\ncolumns = %s\n".formatted(shop, columns);
            command.add("--id-file=" + Files.writeString(directory.resolve("shop.ids"), text));
        }
        if (isExact) {
            command.add("--margin=0");
        }
        run(command.toArray(String[]::new));
    }

    private String dump() {
        return directory.resolve("dump.sql").toString();
    }

    private static void run(String... command) {
        ImportRun run = ImportRun.command(command);
        assertThat(run.exitCode()).as(run.out() + run.err()).isZero();
    }
}
