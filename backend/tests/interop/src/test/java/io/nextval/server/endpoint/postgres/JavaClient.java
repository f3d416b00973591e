package io.nextval.server.endpoint.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The checks of the clients in Java, which return the lines that the scripts print. */
abstract class JavaClient implements AutoCloseable {
    static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final String DRAW = "SELECT nextval('orders')";

    /** Runs a query, and returns the number in its first row. */
    interface Querier {
        CompletableFuture<Long> number(String sql, Object... values);
    }

    /** One connection, the same for each call. */
    abstract Querier connection();

    /** Any of several connections. */
    abstract Querier pool();

    /** Runs the work between BEGIN and COMMIT of {@link #connection}. */
    abstract void transaction(Runnable work);

    abstract String sqlState(Throwable failure);

    @Override
    public abstract void close();

    final String run() {
        Map<String, Runnable> checks = new LinkedHashMap<>();
        checks.put("numbers", this::ten);
        checks.put("transaction", () -> transaction(this::ten));
        checks.put(
                "bound name",
                () ->
                        assertThat(number("SELECT nextval($1)", "orders") + 1)
                                .isEqualTo(number("SELECT nextval($1)", "orders")));
        checks.put(
                "error, then reuse",
                () -> refused("SELECT nextval('nowhere'), nextval($1)", "42P01"));
        checks.put("syntax error", () -> refused("SELEC nextval($1)", "42601"));
        checks.put("keys", this::keys);
        checks.put(
                "pool",
                () ->
                        assertThat(
                                        Stream.generate(() -> pool().number(DRAW))
                                                .limit(160)
                                                .toList()
                                                .stream()
                                                .map(JavaClient::result))
                                .hasSize(160)
                                .doesNotHaveDuplicates());
        checks.values().forEach(Runnable::run);
        return checks.keySet().stream().map(name -> name + ": ok\n").collect(Collectors.joining());
    }

    private void ten() {
        assertThat(Stream.generate(() -> number(DRAW)).limit(10).toList())
                .isSorted()
                .doesNotHaveDuplicates();
    }

    private void refused(String sql, String sqlState) {
        long before = number(DRAW);
        assertThatThrownBy(() -> number(sql, "orders"))
                .cause()
                .extracting(this::sqlState)
                .isEqualTo(sqlState);
        assertThat(number(DRAW)).isGreaterThan(before);
    }

    private void keys() {
        UUID uuid = UUID.randomUUID();
        Map.of("", "order " + uuid, "::bigint", uuid.getLeastSignificantBits(), "::uuid", uuid)
                .forEach(
                        (cast, key) -> {
                            long first = number("SELECT number_for('orders', $1" + cast + ")", key);
                            assertThat(number("SELECT number_for('orders', $1)", key.toString()))
                                    .isEqualTo(first);
                            assertThat(number(DRAW)).isEqualTo(first + 1);
                        });
    }

    private long number(String sql, Object... values) {
        return result(connection().number(sql, values));
    }

    static <T> T result(CompletionStage<T> stage) {
        return stage.toCompletableFuture().orTimeout(PATIENCE.toSeconds(), TimeUnit.SECONDS).join();
    }
}
