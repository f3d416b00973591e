package io.nextval.client;

import org.jspecify.annotations.Nullable;

import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Runs background tasks in order on a few threads, so that an outage does not cost a thread for
 * each sequence. It has no thread while it is empty. Thread-safe.
 */
public final class TaskQueue {
    private final String name;
    private final int threadsMax;
    private final Map<Object, Runnable> waiting = new LinkedHashMap<>();
    private int threads;

    public TaskQueue(String name, int threadsMax) {
        this.name = name;
        this.threadsMax = threadsMax;
    }

    /** Adds a task, unless one with an equal key is waiting. */
    public synchronized void add(Object key, Runnable task) {
        waiting.putIfAbsent(key, task);
        if (threads < threadsMax) {
            try {
                Threads.execute(name, this::work);
                threads++;
            } catch (OutOfMemoryError noThread) {
                // The next task tries again to start one.
            }
        }
    }

    private void work() {
        boolean drained = false;
        try {
            for (Runnable task = next(); task != null; task = next()) {
                task.run();
            }
            drained = true;
        } finally {
            if (!drained) {
                synchronized (this) {
                    threads--;
                }
            }
        }
    }

    private synchronized @Nullable Runnable next() {
        Iterator<Runnable> tasks = waiting.values().iterator();
        if (!tasks.hasNext()) {
            threads--;
            return null;
        }
        Runnable task = tasks.next();
        tasks.remove();
        return task;
    }
}
