package io.nextval.numbering.simulation;

import static io.nextval.numbering.simulation.Scene.DAY;
import static io.nextval.numbering.simulation.Scene.NAME;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.numbering.RowKey;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The decisions of {@code KnownKeys}, as in {@code docs/internals/inferred-keys.md}. */
@Timeout(60)
final class KnownKeysTest {
    @RegisterExtension final Scene scene = Scene.withIntegerIds();
    @RegisterExtension final Scene uuids = Scene.withUuids();

    /** The row 5 is due, and its key has the open number 5, which another instance has drawn. */
    private static void interruptTheFifthRow(Scene in) {
        in.insertSettled(NAME, 1, 4);
        in.insertDue(5);
        assertThat(in.draw(in.key(NAME, 5), "a")).isEqualTo("a-27-5");
    }

    private static void startWhenTheNumberIsOld(Scene in) {
        in.run(11);
        in.start();
    }

    @Test
    void drawsWithTheNextKeyAfterAVoidNumber() {
        interruptTheFifthRow(scene);
        scene.end(NAME + ":5", "a", "not needed");
        scene.start();
        assertThat(scene.keyOf(5)).isEqualTo(NAME + ":5 [attempt 2]");
    }

    @Test
    void leavesAYoungNumberToTheInstanceThatHasDrawnIt() {
        interruptTheFifthRow(scene);
        scene.start();
        scene.run(6);
        assertThat(scene.number(5)).isNull();
        assertThat(scene.warning(5)).isEmpty();
        scene.run(4);
        assertThat(scene.number(5)).isEqualTo("a-27-5");
    }

    @ParameterizedTest
    @CsvSource({"false, open", "false, settled", "true, open", "true, settled"})
    void holdsARowOfAnotherDate(boolean hasUuids, String state) {
        Scene in = hasUuids ? uuids : scene;
        interruptTheFifthRow(in);
        if (state.equals("settled")) {
            in.end(in.key(NAME, 5), "a", null);
        }
        in.insert(5, "a", DAY.plusDays(1), null);
        startWhenTheNumberIsOld(in);
        in.assertHeld(5, "drawn for the date 2027-03-01 and is " + state);
    }

    @Test
    void storesTheOpenNumberOfAUuidWhateverTheTableLacks() {
        interruptTheFifthRow(uuids);
        uuids.delete(4, 4);
        startWhenTheNumberIsOld(uuids);
        assertThat(uuids.number(5)).isEqualTo("a-27-5");
        assertThat(uuids.warning(5)).isEmpty();
    }

    @Test
    void givesAUuidItsSettledNumberBack() {
        uuids.insertSettled(NAME, 1, 2);
        uuids.erase(2);
        uuids.start();
        assertThat(uuids.number(2)).isEqualTo("a-27-2");
        assertThat(uuids.warning(2)).contains("has it again");
    }

    @Test
    void holdsAnotherIdWithASettledNumberAndBlamesNoFailover() {
        scene.insertSettled(NAME, 1, 2);
        scene.erase(2);
        scene.start();
        scene.assertHeld(2, "a number that is settled");
        assertThat(scene.warning(2)).doesNotContain("failover");
    }

    @Test
    void holdsAnOpenNumberIfTheTableLacksANeighbour() {
        interruptTheFifthRow(scene);
        scene.delete(4, 4);
        startWhenTheNumberIsOld(scene);
        scene.assertHeld(5, "lacks other numbers");
        assertThat(scene.warning(5)).doesNotContain("failover");
    }

    @Test
    void holdsAnOpenNumberIfTheTableLacksASummarizedNeighbour() {
        scene.insertSettled(NAME, 1, 4);
        scene.summarize();
        scene.insertSettled(NAME, 5, 5);
        scene.delete(3, 3);
        scene.insertDue(6);
        String unused = scene.draw(NAME + ":6", "a");
        startWhenTheNumberIsOld(scene);
        scene.assertHeld(6, "lacks other numbers");
    }

    @Test
    void storesAnOpenNumberIfOnlyTheOldestRowsAreGone() {
        interruptTheFifthRow(scene);
        scene.delete(1, 2);
        startWhenTheNumberIsOld(scene);
        assertThat(scene.number(5)).isEqualTo("a-27-5");
    }

    @Test
    void holdsAnOpenNumberIfAllRowsBeforeItAreGone() {
        interruptTheFifthRow(scene);
        scene.delete(1, 4);
        scene.insertSettled(NAME, 1_000, 1_001);
        startWhenTheNumberIsOld(scene);
        scene.assertHeld(5, "lacks other numbers");
    }

    @Test
    void storesAnOpenNumberWithAWarningIfNoNeighbourIsMissing() {
        interruptTheFifthRow(scene);
        startWhenTheNumberIsOld(scene);
        assertThat(scene.number(5)).isEqualTo("a-27-5");
        assertThat(scene.warning(5)).contains("whose numbering was interrupted");
    }

    @Test
    void storesTheNumberWithWhichAnOperatorReleasesARow() {
        scene.insertSettled(NAME, 1, 2);
        scene.erase(2);
        scene.start();
        String release = new RowKey(NAME, "2", 1).release(scene.database.incarnation).text();
        scene.assertHeld(2, release);
        String number = scene.draw(release, "a");
        scene.search();
        assertThat(scene.number(2)).isEqualTo(number);
    }
}
