package io.nextval.routing.url;

import org.jspecify.annotations.Nullable;

import java.sql.SQLException;

/** Hears that Hibernate's start has got a list of sequences without the global ones. */
public interface StartListener {
    /** The listener of the factory that the thread is building. */
    ThreadLocal<@Nullable StartListener> OF_THREAD = new ThreadLocal<>();

    /** Called on that thread, before Hibernate reads the list. */
    void clusterIsUnavailable(GlobalSequences global, String reason) throws SQLException;
}
