package io.nextval.server.state.accounts;

import io.nextval.server.state.value.Grid;
import io.nextval.server.state.view.Account;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;

/**
 * The accounts of a sequence that went back, put in order. A number keeps its first account, and a
 * skipped range keeps the numbers that nothing else covers.
 *
 * @param duplicates the numbers whose later accounts are left out
 */
public record OrderedAccounts(Accounts accounts, List<Long> duplicates) {

    /** Copies the accounts into a book, and leaves the original as it is. */
    public static OrderedAccounts of(Accounts original, AccountBook book) {
        Comparator<Long> order =
                original.downwards() ? Comparator.reverseOrder() : Comparator.naturalOrder();
        NavigableMap<Long, Account> kept = new TreeMap<>(order);
        List<Account> ranges = new ArrayList<>();
        List<Long> duplicates = new ArrayList<>();
        for (Account account : original.stored()) {
            if (account.state() == Account.State.SKIPPED) {
                ranges.add(account);
            } else if (original.isForgotten(account.number())
                    || kept.putIfAbsent(account.number(), account) != null) {
                duplicates.add(account.number());
            }
        }
        ranges.forEach(range -> addUncovered(range, kept, original));
        Accounts ordered = new Accounts(original.downwards());
        ordered.setForgotten(original.forgotten());
        ordered.addRestoredUsers(original.restoredUsers(), book);
        for (Account account : kept.values()) {
            if (ordered.isNew(account.number())) {
                ordered.put(account, book);
            } else {
                duplicates.add(account.number()); // it lies within a summary
            }
        }
        return new OrderedAccounts(ordered, duplicates);
    }

    private static void addUncovered(
            Account range, NavigableMap<Long, Account> kept, Accounts original) {
        Grid grid = new Grid(range.number(), Objects.requireNonNull(range.span()).step());
        Long forgotten = original.forgotten();
        Long from = forgotten == null ? (Long) range.number() : grid.after(forgotten);
        while (from != null && !original.before(range.last(), from)) {
            Map.Entry<Long, Account> around = kept.floorEntry(from);
            if (around != null && !original.before(around.getValue().last(), from)) {
                from = grid.after(around.getValue().last());
                continue;
            }
            Long next = kept.higherKey(from);
            long last =
                    Objects.requireNonNull(
                            next == null || original.before(range.last(), next)
                                    ? grid.upTo(range.last())
                                    : grid.before(next));
            kept.put(from, range.part(from, last));
            from = grid.after(last);
        }
    }
}
