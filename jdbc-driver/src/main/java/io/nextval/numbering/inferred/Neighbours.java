package io.nextval.numbering.inferred;

import io.nextval.numbering.Document;
import io.nextval.numbering.DocumentTable;
import io.nextval.numbering.inferred.RowFinder.Pair;
import io.nextval.numbering.inferred.TableNames.Names;
import io.nextval.numbering.ledger.Account;

import org.jspecify.annotations.Nullable;

import java.util.List;

/**
 * What a table has of the numbers around an open one.
 *
 * @param lackAny whether it lacks the number of a whole account
 * @param archivedBelow the least id that has its number, if the rows of all missing numbers are
 *     gone and had smaller ids; otherwise null
 * @param haveRanges whether some of the numbers are summarized
 */
record Neighbours(boolean lackAny, @Nullable Long archivedBelow, boolean haveRanges) {
    static Neighbours of(List<Account> around, List<Pair> pairs, Names names, DocumentTable table) {
        List<Pair> own = pairs.stream().filter(pair -> names.include(pair.key().name())).toList();
        List<Pair> lost = own.stream().filter(Neighbours::isLost).toList();
        Long least = null;
        for (Pair pair : own) {
            if (pair.isOnRow()
                    && table.id(pair.key().id()) instanceof Number id
                    && (least == null || id.longValue() < least)) {
                least = id.longValue();
            }
        }
        boolean areArchived = !names.origin().mayHideRows();
        for (Pair pair : lost) {
            areArchived &=
                    pair.row() == null && RangeScan.isAfter(least, table.id(pair.key().id()));
        }
        return new Neighbours(
                !lost.isEmpty(),
                areArchived ? least : null,
                around.stream().anyMatch(Account::isSummarized));
    }

    private static boolean isLost(Pair pair) {
        return !pair.isOnRow()
                && (!pair.account().isOpen() || pair.row() == null || pair.row().number() != null);
    }

    /**
     * A table that goes back in time loses its latest rows, and not those before a row it keeps.
     */
    boolean showLossTo(Document row) {
        return lackAny && !RangeScan.isAfter(row.id(), archivedBelow);
    }
}
