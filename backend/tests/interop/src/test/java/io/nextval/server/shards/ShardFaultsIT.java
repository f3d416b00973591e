package io.nextval.server.shards;

import io.nextval.testkit.Seed;
import io.nextval.testkit.Size;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * No id is in two databases of an id file, and no insert fails, whatever happens to the command,
 * the databases and the cluster. A round has every kind of fault, in an order that the seed
 * chooses.
 */
@Timeout(600)
final class ShardFaultsIT {
    /** They reach beyond the end of a move, into the reading that follows it. */
    private static final int POINTS_OF_A_MOVE = 20;

    @TempDir private Path directory = Path.of("");

    @Test
    @Tag("sized")
    void noIdIsInTwoDatabases() throws Exception {
        run(PostgresBuild.SYSTEM, Size.of(1, 3));
    }

    @ParameterizedTest
    @EnumSource(names = {"OLDEST", "NEWEST"})
    @Tag("nightly")
    void noIdIsInTwoDatabasesOfAnotherVersion(PostgresBuild build) throws Exception {
        run(build, 1);
    }

    private void run(PostgresBuild build, int rounds) throws Exception {
        try (Fleet fleet = new Fleet(directory, Seed.next("ShardFaultsIT"))) {
            Faults faults = switchToRanges(fleet, build);
            List<Faults.Kind> kinds = new ArrayList<>(List.of(Faults.Kind.values()));
            if (Size.of(true, false)) {
                kinds.remove(Faults.Kind.RECOVERY); // It starts five nodes.
            }
            for (int round = 1; round <= rounds; round++) {
                Collections.shuffle(kinds, fleet.random);
                for (Faults.Kind kind : kinds) {
                    System.out.printf(
                            "%tT round %d: %s%n", System.currentTimeMillis(), round, kind);
                    faults.inject(kind);
                    fleet.admit();
                    fleet.check();
                }
            }
        }
    }

    @Test
    @Tag("nightly")
    void aMoveCanBeCutOffBeforeEachStatementAndEachAnswer() throws Exception {
        try (Fleet fleet = new Fleet(directory, Seed.next("ShardFaultsIT"))) {
            Faults faults = switchToRanges(fleet, PostgresBuild.SYSTEM);
            for (int point = 1; point <= POINTS_OF_A_MOVE; point++) {
                faults.cutAMove(point);
                fleet.admit();
                fleet.check();
            }
        }
    }

    private static Faults switchToRanges(Fleet fleet, PostgresBuild build) throws Exception {
        fleet.start(build.programs());
        Faults faults = new Faults(fleet);
        faults.apply();
        fleet.admit();
        fleet.check();
        return faults;
    }
}
