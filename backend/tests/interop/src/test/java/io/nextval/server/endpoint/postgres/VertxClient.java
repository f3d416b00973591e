package io.nextval.server.endpoint.postgres;

import io.vertx.core.Vertx;
import io.vertx.pgclient.PgBuilder;
import io.vertx.pgclient.PgException;
import io.vertx.sqlclient.Pool;
import io.vertx.sqlclient.SqlClient;
import io.vertx.sqlclient.SqlConnection;
import io.vertx.sqlclient.Transaction;
import io.vertx.sqlclient.Tuple;

/** Vert.x's reactive PostgreSQL client with its default settings. */
final class VertxClient extends JavaClient {
    private final Vertx vertx = Vertx.vertx();
    private final Pool pool;
    private final SqlConnection connection;

    VertxClient(String url) {
        pool = PgBuilder.pool().connectingTo(url).using(vertx).build();
        connection = result(pool.getConnection().toCompletionStage());
    }

    private static Querier through(SqlClient client) {
        return (sql, values) ->
                client.preparedQuery(sql)
                        .execute(Tuple.from(values))
                        .map(rows -> rows.iterator().next().getLong(0))
                        .toCompletionStage()
                        .toCompletableFuture();
    }

    @Override
    Querier connection() {
        return through(connection);
    }

    @Override
    Querier pool() {
        return through(pool);
    }

    @Override
    void transaction(Runnable work) {
        Transaction transaction = result(connection.begin().toCompletionStage());
        work.run();
        result(transaction.commit().toCompletionStage());
    }

    @Override
    String sqlState(Throwable failure) {
        return ((PgException) failure).getSqlState();
    }

    @Override
    public void close() {
        result(vertx.close().toCompletionStage());
    }
}
