package io.nextval.client;

import org.jspecify.annotations.Nullable;

import java.util.function.Supplier;

/** Receives the driver's measurements, if the application has Micrometer. Thread-safe. */
public interface CallMetrics {
    /** Null without Micrometer, or with {@code -Dnextval.metrics=false}. */
    @Nullable CallMetrics OF_JVM = load();

    /**
     * Records one execution of a statement.
     *
     * @param kind {@code draw}, {@code batch} or {@code other}
     * @param sqlState that of its error; null if it succeeded
     */
    void call(String kind, long nanos, @Nullable String sqlState);

    /** Records that a request was sent again, to the same node or another. */
    void retry();

    /** Publishes a value under a name, unless the name has one. */
    void gauge(String name, String description, Supplier<Number> value);

    private static @Nullable CallMetrics load() {
        try {
            return "false".equals(System.getProperty("nextval.metrics"))
                    ? null
                    : Class.forName("io.nextval.micrometer.MicrometerMetrics")
                            .asSubclass(CallMetrics.class)
                            .getConstructor()
                            .newInstance();
        } catch (ReflectiveOperationException | LinkageError withoutMicrometer) {
            return null;
        }
    }
}
