package io.nextval.server.state.view;

import org.jspecify.annotations.Nullable;

import java.util.Iterator;
import java.util.List;
import java.util.stream.Stream;

/**
 * The open numbers of a sequence with accounts, over all of its counters.
 *
 * @param oldestMillis the wall-clock time of the earliest draw among them; 0 if it is unknown
 */
public record OpenNumbers(SequenceInfo sequence, long count, long oldestMillis) {
    /**
     * Scans a group, so the caller must not be the applying thread. Returns the sequences that have
     * open numbers.
     */
    public static List<OpenNumbers> of(SequenceList group) {
        return Stream.concat(
                        group.accounts(name -> true).stream()
                                .map(
                                        one ->
                                                new OpenNumbers(one.sequence(), 0, 0)
                                                        .plus(one.accounts())),
                        group.counters(name -> true).stream().map(OpenNumbers::of))
                .filter(open -> open.count() > 0)
                .toList();
    }

    private static OpenNumbers of(CounterList list) {
        OpenNumbers open = new OpenNumbers(list.sequence(), 0, 0);
        for (Iterator<? extends CounterInfo> each = list.from(0);
                list.sequence().definition().accounts() && each.hasNext(); ) {
            open = open.plus(each.next().accounts());
        }
        return open;
    }

    private OpenNumbers plus(@Nullable AccountList accounts) {
        Account first = accounts == null ? null : accounts.firstOpen();
        if (accounts == null || first == null) {
            return this;
        }
        boolean older =
                first.drawnMillis() != 0
                        && (oldestMillis == 0 || first.drawnMillis() < oldestMillis);
        return new OpenNumbers(
                sequence, count + accounts.openCount(), older ? first.drawnMillis() : oldestMillis);
    }
}
