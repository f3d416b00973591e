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
    private @Nullable Granted value;

    private GeneratorDraw(@Nullable ReserveUser user) {
        this.user = user;
    }

    /** Until it is closed, this thread's draws of one value use the generator's reserve. */
    public static GeneratorDraw of(ReserveUser user) {
        return open(user);
    }

    /** Until it is closed, this thread's statements neither use nor discard any reserve. */
    public static GeneratorDraw withoutReserve() {
        return open(null);
    }

    private static GeneratorDraw open(@Nullable ReserveUser user) {
        GeneratorDraw draw = new GeneratorDraw(user);
        used = true;
        OPEN.set(draw);
        return draw;
    }

    /** Returns this thread's open draw; null if it has none. */
    public static @Nullable GeneratorDraw current() {
        return used ? OPEN.get() : null;
    }

    /** Returns whether the value may come from a reserve. */
    public boolean usesReserve() {
        return user != null;
    }

    /** Gets the value for the statement. */
    public Granted take(
            Client client, SequenceHandle sequence, ReserveSettings settings, Deadline deadline)
            throws ClientException {
        value =
                user == null
                        ? sequence.nextOne(deadline)
                        : user.take(client, sequence, settings, deadline);
        return value;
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
