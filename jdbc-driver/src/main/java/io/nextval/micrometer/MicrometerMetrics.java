package io.nextval.micrometer;

import static java.util.Objects.requireNonNull;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Metrics;
import io.micrometer.core.instrument.Timer;
import io.nextval.client.CallMetrics;

import org.jspecify.annotations.Nullable;

import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Records in Micrometer's global registry, to which Spring Boot adds its own. Thread-safe. */
public final class MicrometerMetrics implements CallMetrics {
    private final Map<String, Timer> calls =
            Map.of("draw", timer("draw"), "batch", timer("batch"), "other", timer("other"));
    private final Counter retries =
            Counter.builder("nextval.driver.retries")
                    .description("Requests that the driver has sent again")
                    .register(Metrics.globalRegistry);

    /** Called by {@link CallMetrics}. */
    public MicrometerMetrics() {}

    private static Timer timer(String kind) {
        return Timer.builder("nextval.driver.calls")
                .description("Statements that the driver has executed, with their retries")
                .tag("kind", kind)
                .register(Metrics.globalRegistry);
    }

    @Override
    public void call(String kind, long nanos, @Nullable String sqlState) {
        requireNonNull(calls.get(kind)).record(nanos, TimeUnit.NANOSECONDS);
        if (sqlState != null) {
            Counter.builder("nextval.driver.errors")
                    .description("Statements that have failed")
                    .tag("sqlstate", sqlState)
                    .register(Metrics.globalRegistry)
                    .increment();
        }
    }

    @Override
    public void retry() {
        retries.increment();
    }

    @Override
    public void gauge(String name, String description, Supplier<Number> value) {
        Gauge.builder(name, value).description(description).register(Metrics.globalRegistry);
    }
}
