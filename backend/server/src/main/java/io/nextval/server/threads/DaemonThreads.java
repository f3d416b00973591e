package io.nextval.server.threads;

import java.util.concurrent.ThreadFactory;

/** Creates threads that do not keep the JVM alive, so an embedded node never blocks its exit. */
public final class DaemonThreads {
    private DaemonThreads() {}

    /** A factory whose threads all have this name. */
    public static ThreadFactory named(String name) {
        return task -> unstarted(name, task);
    }

    /** A thread that the caller starts. */
    public static Thread unstarted(String name, Runnable task) {
        Thread thread = new Thread(task, name);
        thread.setDaemon(true);
        return thread;
    }
}
