package io.nextval.server.endpoint.postgres;

import io.r2dbc.spi.Connection;
import io.r2dbc.spi.ConnectionFactories;
import io.r2dbc.spi.ConnectionFactory;
import io.r2dbc.spi.R2dbcException;
import io.r2dbc.spi.Statement;

import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

import java.util.List;
import java.util.stream.Stream;

/** r2dbc-postgresql with its default settings. It has no pool, so eight connections take turns. */
final class R2dbcClient extends JavaClient {
    private final List<Connection> connections;
    private int turn;

    R2dbcClient(String url) {
        ConnectionFactory factory = ConnectionFactories.get("r2dbc:" + url);
        connections =
                Stream.generate(() -> result(Mono.<Connection>from(factory.create()).toFuture()))
                        .limit(8)
                        .toList();
    }

    private static Querier through(Connection connection) {
        return (sql, values) -> {
            Statement statement = connection.createStatement(sql);
            for (int i = 0; i < values.length; i++) {
                statement.bind(i, values[i]);
            }
            return Flux.from(statement.execute())
                    .flatMap(result -> result.map(row -> row.get(0, Long.class)))
                    .single()
                    .toFuture();
        };
    }

    @Override
    Querier connection() {
        return through(connections.get(0));
    }

    @Override
    Querier pool() {
        return through(connections.get(turn++ % connections.size()));
    }

    @Override
    void transaction(Runnable work) {
        Mono.from(connections.get(0).beginTransaction()).block(PATIENCE);
        work.run();
        Mono.from(connections.get(0).commitTransaction()).block(PATIENCE);
    }

    @Override
    String sqlState(Throwable failure) {
        return String.valueOf(((R2dbcException) failure).getSqlState());
    }

    @Override
    public void close() {
        Flux.fromIterable(connections).flatMap(Connection::close).blockLast(PATIENCE);
    }
}
