package io.nextval.client.reserve;

import io.nextval.client.ClientException;
import io.nextval.client.Deadline;
import io.nextval.client.calls.Client;
import io.nextval.client.calls.Clients;
import io.nextval.client.sequences.SequenceHandle;
import io.nextval.wire.Granted;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * A generator's share in the JVM's reserves. It joins a reserve with its first {@link
 * GeneratorDraw}, and has several if its tenants reach different sequences. Thread-safe.
 */
public final class ReserveUser {
    private final String optimizer;
    private final int allocation;
    private final boolean takesBlocks;
    private final Map<IdReserves.Key, IdReserve> joined = new ConcurrentHashMap<>();

    /** These leases keep the reserves alive while an idle pool has no connection. */
    private final Map<Client, Clients.Lease> leases = new ConcurrentHashMap<>();

    private volatile @Nullable IdReserve last;

    /**
     * @param optimizer how the generator turns values into ids
     * @param allocation how many values to draw at least
     * @param takesBlocks whether the allocation also holds for a sequence that the URL does not
     *     name; otherwise each value of such a sequence is drawn on demand
     */
    public ReserveUser(String optimizer, int allocation, boolean takesBlocks) {
        this.optimizer = optimizer;
        this.allocation = allocation;
        this.takesBlocks = takesBlocks;
    }

    /** Returns a value of the reserve that the last draw has used; null if it has none left. */
    public @Nullable Granted poll() {
        IdReserve reserve = last;
        return reserve == null ? null : reserve.poll(allocation);
    }

    Granted take(Client client, SequenceHandle sequence, ReserveSettings ofUrl, Deadline deadline)
            throws ClientException {
        if (!takesBlocks && !ofUrl.names(sequence)) {
            last = null;
            return sequence.nextOne(deadline);
        }
        ReserveSettings settings = ofUrl.of(sequence);
        IdReserves.Key key = new IdReserves.Key(sequence, optimizer, settings);
        IdReserve reserve = joined.get(key);
        if (reserve == null) {
            joined.values().removeIf(IdReserve::isRetired);
            reserve = IdReserves.join(key, client, sequence, settings);
            boolean kept = false;
            try {
                reserve.verify(deadline);
                kept = joined.putIfAbsent(key, reserve) == null;
            } finally {
                if (!kept) {
                    IdReserves.leave(key);
                }
            }
            if (settings.timeNanos() > 0) {
                leases.computeIfAbsent(client, Clients::retain);
            }
        }
        last = reserve;
        return reserve.take(allocation, deadline);
    }

    /** Drops the values that were drawn so far. */
    public void discard(String reason) {
        joined.values().forEach(reserve -> reserve.discard(reason));
    }

    /** Leaves all reserves. A later draw joins again. */
    public void leave() {
        last = null;
        for (IdReserves.Key key : List.copyOf(joined.keySet())) {
            if (joined.remove(key) != null) {
                IdReserves.leave(key);
            }
        }
        leases.values().forEach(Clients.Lease::close);
        leases.clear();
    }
}
