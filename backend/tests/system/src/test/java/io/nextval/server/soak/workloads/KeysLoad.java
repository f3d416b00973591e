package io.nextval.server.soak.workloads;

import io.nextval.server.soak.testbed.Testbed;
import io.nextval.testkit.Sql;
import io.nextval.testkit.Workload;
import io.nextval.testkit.history.HistoryRecorder;
import io.nextval.testkit.history.SequenceRule;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;

/**
 * Numbers by idempotency key. Two clients race for each new key, and both ask again for old ones.
 * The key is the operation's request id, so the checker verifies that keys and numbers map one to
 * one.
 */
final class KeysLoad implements Load {
    private static final int CLIENTS = 2;
    private static final int ASKED_AGAIN_AT_THE_END = 100;

    private final String sequence;
    private final @Nullable Function<Testbed, Endpoint> endpoints;
    private final AtomicLong turns = new AtomicLong();

    private KeysLoad(String sequence, @Nullable Function<Testbed, Endpoint> endpoints) {
        this.sequence = sequence;
        this.endpoints = endpoints;
    }

    static Load overJdbc() {
        return new KeysLoad("keys_jdbc", null);
    }

    static Load overPostgres() {
        return new KeysLoad("keys_postgres", bed -> new PostgresEndpoint(bed.postgresPorts()));
    }

    static Load overHttp() {
        return new KeysLoad("keys_http", bed -> new HttpEndpoint(bed.httpPorts()));
    }

    @Override
    public List<SequenceRule> create(Testbed bed) throws SQLException {
        Sql.execute(bed.url(), "CREATE SEQUENCE " + sequence);
        return List.of(SequenceRule.ascending(sequence));
    }

    @Override
    public List<Workload.Client> clients(Testbed bed, HistoryRecorder history, Random seeds) {
        if (endpoints == null) {
            return Session.clients(
                    CLIENTS,
                    bed,
                    history,
                    seeds,
                    session -> session.numberFor(sequence, nextKey(session.random())));
        }
        List<Workload.Client> clients = new ArrayList<>();
        for (int i = 0; i < CLIENTS; i++) {
            Random random = new Random(seeds.nextLong());
            Endpoint endpoint = endpoints.apply(bed);
            clients.add(
                    new Workload.Client() {
                        @Override
                        public void call() throws IOException, SQLException {
                            endpoint.draw(sequence, nextKey(random), history, random);
                        }

                        @Override
                        public void close() {
                            endpoint.disconnect();
                        }
                    });
        }
        return clients;
    }

    private String nextKey(Random random) {
        return random.nextInt(4) == 0
                ? oldKey(random)
                : sequence + " " + turns.getAndIncrement() / CLIENTS;
    }

    private String oldKey(Random random) {
        return sequence + " " + random.nextLong(1 + turns.get() / CLIENTS);
    }

    /** Through JDBC, so that a key is also the same key on every endpoint. */
    @Override
    public void verify(Session session) throws SQLException {
        for (int i = 0; i < ASKED_AGAIN_AT_THE_END; i++) {
            session.numberFor(sequence, oldKey(session.random()));
        }
    }
}
