package io.nextval.server.threads;

import java.util.LinkedHashSet;
import java.util.Set;

/**
 * Lets a thread finish a burst of requests or replies before it wakes the threads that take them. A
 * thread that is woken by the first item would split the burst into several log entries or writes.
 */
public final class DeferredWakeUps {

    private static final ThreadLocal<DeferredWakeUps> OF_THREAD =
            ThreadLocal.withInitial(DeferredWakeUps::new);

    private final Set<Runnable> deferred = new LinkedHashSet<>();
    private boolean inBurst;

    private DeferredWakeUps() {}

    /**
     * Begins a burst unless this thread is in one. If true, the thread must soon call {@link #end}.
     */
    public static boolean begin() {
        DeferredWakeUps own = OF_THREAD.get();
        boolean first = !own.inBurst;
        own.inBurst = true;
        return first;
    }

    /** Runs a wake-up now, or once at the end of this thread's burst. It must not throw. */
    public static void run(Runnable wakeUp) {
        DeferredWakeUps own = OF_THREAD.get();
        if (own.inBurst) {
            own.deferred.add(wakeUp);
        } else {
            wakeUp.run();
        }
    }

    public static void end() {
        DeferredWakeUps own = OF_THREAD.get();
        own.inBurst = false;
        own.deferred.forEach(Runnable::run);
        own.deferred.clear();
    }
}
