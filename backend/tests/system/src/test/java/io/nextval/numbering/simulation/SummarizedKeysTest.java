package io.nextval.numbering.simulation;

import static io.nextval.numbering.simulation.Scene.DAY;
import static io.nextval.numbering.simulation.Scene.NAME;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.util.List;

/** The decisions of {@code SummarizedKeys}, as in {@code docs/internals/inferred-keys.md}. */
@Timeout(60)
final class SummarizedKeysTest {
    private static final String LACKS = "lacks some of the summarized numbers 1 to 6";

    @RegisterExtension final Scene scene = Scene.withIntegerIds();
    @RegisterExtension final Scene uuids = Scene.withUuids();

    /** The rows 11 to 16 have the summarized numbers 1 to 6. */
    @BeforeEach
    void summarize() {
        for (Scene each : List.of(scene, uuids)) {
            each.insertSettled(NAME, 11, 16);
            each.summarize();
        }
    }

    @Test
    void drawsIfNoNumberIsMissing() {
        scene.insertDue(1);
        scene.start();
        assertThat(scene.number(1)).isEqualTo("a-27-7");
        assertThat(scene.database.scannedPages).isPositive();
    }

    @Test
    void drawsWithoutAScanIfNoRangeHasTheDate() {
        scene.insert(17, "a", DAY.minusDays(1), null);
        assertThatTheNewRowNeedsNoScan();
    }

    @Test
    void drawsWithoutAScanForARecentDate() {
        scene.world.recentAfter = DAY.minusDays(1);
        scene.insertDue(17);
        assertThatTheNewRowNeedsNoScan();
    }

    @Test
    void drawsWithoutAScanInATableWithAGuard() {
        scene.database.isGuarded = true;
        scene.insertDue(17);
        assertThatTheNewRowNeedsNoScan();
    }

    @Test
    void resumesARecentRowWithoutAScanOfItsNeighbours() {
        scene.world.recentAfter = DAY.minusDays(1);
        scene.insertDue(17);
        String unused = scene.draw(NAME + ":17", "a");
        scene.run(11);
        assertThatTheNewRowNeedsNoScan();
    }

    private void assertThatTheNewRowNeedsNoScan() {
        scene.start();
        assertThat(scene.number(17)).isEqualTo("a-27-7");
        assertThat(scene.database.scannedPages).isZero();
    }

    @Test
    void holdsARowWhoseIdIsInTheLastKey() {
        scene.insertSettled(NAME, 17, 17);
        scene.delete(15, 15);
        scene.erase(16);
        scene.start();
        scene.assertHeld(16, "its key had a-27-6, which is summarized");
    }

    @Test
    void holdsARowWhoseIdCompletesTheDigest() {
        scene.erase(13);
        scene.start();
        scene.assertHeld(13, "its key had a-27-3, which is summarized");
    }

    @Test
    void givesAUuidThatCompletesTheDigestItsNumberBack() {
        uuids.erase(13);
        uuids.start();
        assertThat(uuids.number(13)).isEqualTo("a-27-3");
    }

    @Test
    void drawsForARowThatWasJustReportedAlthoughNumbersAreMissing() {
        scene.delete(15, 16);
        scene.start();
        scene.insertDue(17);
        scene.instance().numberer.committed(List.of(17L));
        scene.run(3);
        assertThat(scene.number(17)).isEqualTo("a-27-7");
    }

    @Test
    void drawsIfOnlyTheFirstNumbersAreMissing() {
        uuids.delete(11, 12);
        uuids.insertDue(1);
        uuids.start();
        assertThat(uuids.number(1)).isEqualTo("a-27-7");
    }

    @Test
    void drawsIfAllNumbersAreMissing() {
        scene.delete(11, 16);
        scene.insertDue(12);
        scene.start();
        assertThat(scene.number(12)).isEqualTo("a-27-7");
    }

    @Test
    void holdsAnIntegerIdThatComesBeforeAllAsTheMissingNumbersDo() {
        scene.delete(11, 11);
        scene.erase(12);
        scene.start();
        scene.assertHeld(12, LACKS);
    }

    @Test
    void drawsForARowThatIsYoungerThanTheDeletedOnes() {
        scene.delete(13, 14);
        scene.insertDue(17);
        scene.start();
        assertThat(scene.number(17)).isEqualTo("a-27-7");
    }

    @Test
    void holdsARowIfOtherNumbersAreMissing() {
        scene.delete(15, 16);
        scene.insertDue(17);
        scene.start();
        scene.assertHeld(17, LACKS);
    }

    @Test
    void refusesOnlyTheRowWhoseCheckFails() {
        scene.database.unscannable.add(17L);
        scene.insertDue(17);
        scene.insertDue(18);
        scene.insert(19, "b", DAY, null);
        scene.start();
        assertThat(scene.warning(17)).contains("cannot be numbered", "cannot be compared");
        assertThat(scene.number(18)).isEqualTo("a-27-7");
        assertThat(scene.number(19)).isEqualTo("b-27-1");
    }
}
