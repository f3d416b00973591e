package io.nextval.client.reserve;

import io.nextval.client.ClientException;
import io.nextval.client.Deadline;
import io.nextval.client.calls.Client;
import io.nextval.client.sequences.SequenceHandle;
import io.nextval.wire.Granted;

import org.jspecify.annotations.Nullable;

/**
 * Connects an id generator with the {@code SELECT nextval} that a framework runs for it, through
 * any pools and proxies. It belongs to the thread that has opened it.
 */
public final class GeneratorDraw implements AutoCloseable {
    private static final ThreadLocal<@Nullable GeneratorDraw> OPEN = new ThreadLocal<>();

    /**
     * Spares draws the thread-local. A thread with a draw has set it, so it need not be volatile.
     */
    private static boolean used;

    private final @Nullable ReserveUser user;
    private final boolean obeysUrl;
    private @Nullable Granted value;

    private GeneratorDraw(@Nullable ReserveUser user, boolean obeysUrl) {
        this.user = user;
        this.obeysUrl = obeysUrl;
    }

    /**
     * Until it is closed, this thread's draws of one value are the generator's. They come from its
     * reserve if the URL names the sequence.
     */
    public static GeneratorDraw of(ReserveUser user) {
        return open(new GeneratorDraw(user, false));
    }

    /**
     * For a generator with an allocation size of 1. Until it is closed, this thread's draws use a
     * reserve only if the URL names the sequence without a wildcard.
     */
    public static GeneratorDraw ordered() {
        return open(new GeneratorDraw(null, true));
    }

    /** Until it is closed, this thread's statements neither use nor discard any reserve. */
    public static GeneratorDraw withoutReserve() {
        return open(new GeneratorDraw(null, false));
    }

    private static GeneratorDraw open(GeneratorDraw draw) {
        used = true;
        OPEN.set(draw);
        return draw;
    }

    /** Returns this thread's open draw; null if it has none. */
    public static @Nullable GeneratorDraw current() {
        return used ? OPEN.get() : null;
    }

    /** Gets the value for the statement. */
    public Granted take(
            Client client, SequenceHandle sequence, ReserveSettings settings, Deadline deadline)
            throws ClientException {
        IdReserve named = named(client, sequence, settings);
        if (user != null) {
            value = user.take(client, sequence, settings, deadline);
        } else {
            value = named != null ? named.take(1, deadline) : sequence.nextOne(deadline);
        }
        return value;
    }

    private @Nullable IdReserve named(
            Client client, SequenceHandle sequence, ReserveSettings settings) {
        return obeysUrl && settings.names(sequence) && settings.namedExactly().test(sequence)
                ? IdReserves.named(client, sequence, settings)
                : null;
    }

    /** Returns the last value; null if the thread has not drawn from a cluster. */
    public @Nullable Granted value() {
        return value;
    }

    @Override
    public void close() {
        OPEN.remove();
    }
}
