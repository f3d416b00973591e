package io.nextval.client.blocks;

import static java.util.Objects.requireNonNull;

import io.nextval.client.connection.Checkpoints;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Counts how often this JVM has been restored from an image, as far as it can tell. Other copies
 * may hold the same cached values, so those from before a restore must not be issued. Thread-safe.
 *
 * <p>There are three signs: a checkpoint that CRaC announces, which Lambda SnapStart does too; a
 * step of the wall clock against the monotonic one; and another process id. A false alarm, such as
 * a correction of the clock, only loses cached numbers.
 */
public final class Restores {
    private static final long CHECK_NANOS = 10_000_000;
    private static final long STEP_MILLIS_MIN = 500;
    private static final Path PROCESS = Path.of("/proc/self");

    /** The counter of this JVM. */
    public static final Restores OF_THE_JVM =
            new Restores(System::nanoTime, System::currentTimeMillis, Restores::process);

    private final LongSupplier nanos;
    private final LongSupplier millis;
    private final Supplier<String> processes;
    private final AtomicLong count = new AtomicLong();

    private final AtomicReference<Observation> last;

    private record Observation(long nanos, long millis, String process) {}

    Restores(LongSupplier nanos, LongSupplier millis, Supplier<String> processes) {
        this.nanos = nanos;
        this.millis = millis;
        this.processes = processes;
        this.last = new AtomicReference<>(observe());
    }

    /** Returns a number that changes with each restore. */
    public long count() {
        return count(nanos.getAsLong(), millis.getAsLong());
    }

    /** The same, for a caller that has just read both clocks. */
    long count(long nowNanos, long nowMillis) {
        Observation before = requireNonNull(last.get());
        if (Math.abs(nowNanos - before.nanos) > CHECK_NANOS
                || Math.abs(nowMillis - before.millis) > STEP_MILLIS_MIN) {
            check(before);
        }
        return count.get() + Checkpoints.announcements();
    }

    private void check(Observation before) {
        Observation now = observe();
        long step = now.millis - before.millis - (now.nanos - before.nanos) / 1_000_000;
        if (Math.abs(step) > STEP_MILLIS_MIN || !now.process.equals(before.process)) {
            count.incrementAndGet(); // first, so that no thread sees the new observation without it
        }
        last.compareAndSet(before, now);
    }

    private Observation observe() {
        return new Observation(nanos.getAsLong(), millis.getAsLong(), processes.get());
    }

    /** The JVM caches its process id, so this asks Linux. Empty on other systems. */
    private static String process() {
        try {
            return Files.isSymbolicLink(PROCESS) ? Files.readSymbolicLink(PROCESS).toString() : "";
        } catch (IOException | SecurityException e) {
            return "";
        }
    }
}
