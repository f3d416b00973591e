package io.nextval.client.reserve;

import io.nextval.client.TaskQueue;
import io.nextval.client.calls.Client;

/**
 * What a client's reserves share if one Raft group owns their sequences. Each group has its own
 * threads, so that a lost group does not hold up the refills of the others. Thread-safe.
 */
record ReserveGroup(TaskQueue refills, CatalogReader catalog, OutageLog log) {
    private static final int REFILL_THREADS = 4;

    ReserveGroup(Client client) {
        this(
                new TaskQueue("nextval-reserve", REFILL_THREADS),
                new CatalogReader(client),
                new OutageLog());
    }
}
