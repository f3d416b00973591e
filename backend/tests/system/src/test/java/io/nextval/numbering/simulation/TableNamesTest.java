package io.nextval.numbering.simulation;

import static io.nextval.numbering.simulation.Scene.DAY;
import static io.nextval.numbering.simulation.Scene.FRESH;
import static io.nextval.numbering.simulation.Scene.NAME;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.numbering.RowKey;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The rules of {@code TableNames}, as in {@code docs/internals/inferred-keys.md}. */
@Timeout(60)
final class TableNamesTest {
    @RegisterExtension final Scene scene = Scene.withIntegerIds();
    @RegisterExtension final Scene uuids = Scene.withUuids();

    @Test
    void takesTheNameInTheKeysOfItsNumbers() {
        scene.insertSettled(NAME, 1, 2);
        scene.insertDue(3);
        scene.start();
        assertThat(scene.keyOf(3)).isEqualTo(NAME + ":3");
    }

    @Test
    void takesTheNameInTheLastKeyOfARange() {
        scene.insertSettled(NAME, 1, 2);
        scene.summarize();
        scene.insertDue(3);
        scene.start();
        assertThat(scene.keyOf(3)).isEqualTo(NAME + ":3");
    }

    @Test
    void takesTheLatestOfSeveralNamesAndKnowsTheKeysOfTheOthers() {
        scene.insertSettled("invoice.code@first", 1, 2);
        scene.run(1);
        scene.insertSettled(NAME, 3, 4);
        scene.erase(2);
        scene.insertDue(5);
        scene.start();
        assertThat(scene.keyOf(5)).isEqualTo(NAME + ":5");
        scene.assertHeld(2, "already issued a-27-2");
    }

    @Test
    void findsANameThatNoSampledRowShows() {
        scene.insertSettled(NAME, 1, 2);
        numberARowAfterImportedOnes();
    }

    @Test
    void findsANameThatOnlyARangeOfAnotherSeriesShows() {
        scene.insertSettled(NAME, 1, 2);
        scene.summarize();
        numberARowAfterImportedOnes();
    }

    @Test
    void findsANameBehindTheManyLaterNumbersOfAnotherTable() {
        scene.insertSettled(NAME, 1, 2);
        scene.run(1);
        for (int id = 1; id <= 300; id++) {
            String unused = scene.settle("receipt.code@west:" + id, "c");
        }
        numberARowAfterImportedOnes();
    }

    private void numberARowAfterImportedOnes() {
        scene.insertOld(3, 12, "b");
        scene.insert(13, "b", DAY, null);
        scene.start();
        assertThat(scene.keyOf(13)).isEqualTo(NAME + ":13");
    }

    @Test
    void aTableWithoutNumbersTakesANameFromItsServer() {
        String unused = scene.settle("receipt.code@west:1", "a");
        scene.insertDue(1);
        scene.start();
        assertThat(scene.keyOf(1)).isEqualTo(FRESH + ":1");
    }

    @Test
    void anEmptiedTableTakesTheNextGeneration() {
        scene.insertSettled(FRESH, 1, 2);
        scene.delete(1, 2);
        scene.insertDue(1);
        scene.start();
        assertThat(scene.keyOf(1)).isEqualTo(FRESH + "~000001:1");
    }

    @Test
    void aTableThatIsEmptiedBesideAnInstanceTakesTheNextGeneration() {
        numberOneRowAndReplaceIt();
        scene.search();
        assertThat(scene.keyOf(1)).isEqualTo(FRESH + "~000001:1");
    }

    @Test
    void aTableThatIsEmptyOnAnotherServerKeepsItsName() {
        numberOneRowAndReplaceIt();
        scene.database.restart();
        scene.search();
        scene.assertHeld(1, "already issued a-27-1");
    }

    @Test
    void aTableThatSeemsEmptyBehindAFilterKeepsItsName() {
        scene.database.isFiltered = true;
        numberOneRowAndReplaceIt();
        scene.search();
        scene.assertHeld(1, "already issued a-27-1");
    }

    private void numberOneRowAndReplaceIt() {
        scene.insertDue(1);
        scene.start();
        assertThat(scene.number(1)).isEqualTo("a-27-1");
        scene.insertDue(1);
    }

    @Test
    void anEmptiedTableWithUuidsKeepsItsName() {
        uuids.insertSettled(FRESH, 1, 2);
        uuids.delete(1, 2);
        uuids.insertDue(3);
        uuids.start();
        assertThat(uuids.keyOf(3)).isEqualTo(uuids.key(FRESH, 3));
    }

    @Test
    void aTableWithOldNumbersWasNotEmptiedWhenItsFirstNumberIsErased() {
        scene.insertOld(1, 2, "a");
        scene.insertDue(3);
        scene.start();
        scene.erase(3);
        scene.search();
        scene.assertHeld(3, "already issued a-27-1");
    }

    @Test
    void aTableWithOldNumbersWasNotEmptiedForANewInstanceEither() {
        scene.insertOld(1, 2, "a");
        scene.insertSettled(FRESH, 3, 3);
        scene.erase(3);
        scene.start();
        scene.assertHeld(3, "already issued a-27-1");
    }

    @Test
    void aNameIsAnotherTablesIfARowHasAnotherNumberThanItsKey() {
        scene.insertSettled(FRESH, 1, 2);
        scene.insertOld(1, 1, "a");
        scene.insertDue(2);
        scene.start();
        assertThat(scene.keyOf(2)).isEqualTo(FRESH + "~000001:2");
    }

    @Test
    void takesTheNameOfKeyColumnsIfItsOwnRowsHaveThoseNumbers() {
        uuids.insertSettled(RowKey.KEYED, 1, 2);
        uuids.insertDue(3);
        uuids.start();
        assertThat(uuids.keyOf(3)).isEqualTo(uuids.key(RowKey.KEYED, 3));
    }

    @Test
    void doesNotTakeTheNumberOfAnotherTablesKeyThatEqualsAnId() {
        String unused = uuids.settle(uuids.key(RowKey.KEYED, 1), "a");
        uuids.insertDue(1);
        uuids.start();
        assertThat(uuids.keyOf(1)).isEqualTo(uuids.key(FRESH, 1));
    }

    @Test
    void doesNotTakeTheSummarizedNumberOfSuchAKeyEither() {
        String unused = uuids.settle(uuids.key(RowKey.KEYED, 1), "a");
        uuids.summarize();
        uuids.insertDue(1);
        uuids.start();
        assertThat(uuids.keyOf(1)).isEqualTo(uuids.key(FRESH, 1));
    }
}
