package io.nextval.client.connection;

import io.nextval.client.ClientLimits;

import org.jspecify.annotations.Nullable;

import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * The exchanges in flight on a link, in slots that their request ids select. Thread-safe.
 *
 * <p>A node has a link for each user of its PostgreSQL and HTTP ports, and most of them have few
 * requests in flight. So the table begins with a small array, and adds the large one when it first
 * needs it. An exchange never moves between the two.
 */
final class ExchangeTable {
    private static final int FEW = 128;
    private static final int MANY = ClientLimits.EXCHANGES_MAX;

    private final AtomicReferenceArray<@Nullable Exchange> few = new AtomicReferenceArray<>(FEW);
    private volatile @Nullable AtomicReferenceArray<@Nullable Exchange> many;

    /**
     * Returns false if the slot of the exchange's id is taken; the caller then tries another id.
     *
     * @param inFlight the number of exchanges, including this one
     */
    boolean add(Exchange exchange, int inFlight) {
        int id = exchange.requestId;
        return inFlight <= FEW / 2
                ? few.compareAndSet(id & (FEW - 1), null, exchange)
                : many().compareAndSet(id & (MANY - 1), null, exchange);
    }

    private AtomicReferenceArray<@Nullable Exchange> many() {
        AtomicReferenceArray<@Nullable Exchange> known = many;
        return known != null ? known : grow();
    }

    private synchronized AtomicReferenceArray<@Nullable Exchange> grow() {
        AtomicReferenceArray<@Nullable Exchange> known = many;
        if (known == null) {
            known = new AtomicReferenceArray<>(MANY);
            many = known;
        }
        return known;
    }

    @Nullable Exchange get(int id) {
        Exchange found = few.get(id & (FEW - 1));
        if (found == null || found.requestId != id) {
            AtomicReferenceArray<@Nullable Exchange> large = many;
            found = large == null ? null : large.get(id & (MANY - 1));
        }
        return found != null && found.requestId == id ? found : null;
    }

    /** Returns false if the exchange is not in the table, so that one caller alone removes it. */
    boolean remove(Exchange exchange) {
        int id = exchange.requestId;
        if (few.compareAndSet(id & (FEW - 1), exchange, null)) {
            return true;
        }
        AtomicReferenceArray<@Nullable Exchange> large = many;
        return large != null && large.compareAndSet(id & (MANY - 1), exchange, null);
    }

    /**
     * Returns an exchange that meets the condition, searching backward from the newest id; null if
     * there is none.
     *
     * @param count at least the number of exchanges with ids up to {@code newest}; the search ends
     *     when it has seen so many
     */
    @Nullable Exchange find(int newest, int count, Predicate<Exchange> condition) {
        AtomicReferenceArray<@Nullable Exchange> large = many;
        int unseen = count;
        for (int i = 0; i < (large == null ? FEW : MANY) && unseen > 0; i++) {
            Exchange small = i < FEW ? few.get((newest - i) & (FEW - 1)) : null;
            Exchange other = large == null ? null : large.get((newest - i) & (MANY - 1));
            if (small != null && condition.test(small)) {
                return small;
            } else if (other != null && condition.test(other)) {
                return other;
            }
            unseen -= counted(small, newest) + counted(other, newest);
        }
        return null;
    }

    private static int counted(@Nullable Exchange exchange, int newest) {
        return exchange == null || exchange.requestId - newest > 0 ? 0 : 1;
    }

    void forEach(Consumer<Exchange> action) {
        forEach(few, action);
        AtomicReferenceArray<@Nullable Exchange> large = many;
        if (large != null) {
            forEach(large, action);
        }
    }

    private static void forEach(
            AtomicReferenceArray<@Nullable Exchange> slots, Consumer<Exchange> action) {
        for (int i = 0; i < slots.length(); i++) {
            Exchange exchange = slots.get(i);
            if (exchange != null) {
                action.accept(exchange);
            }
        }
    }
}
