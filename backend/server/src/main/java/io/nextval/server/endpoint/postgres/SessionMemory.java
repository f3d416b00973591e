package io.nextval.server.endpoint.postgres;

import io.nextval.server.endpoint.listener.MemoryPool;
import io.nextval.server.endpoint.postgres.protocol.FrontendMessage;
import io.nextval.server.endpoint.postgres.protocol.ProtocolErrors;
import io.nextval.sql.error.SqlState;

import java.sql.SQLException;

/**
 * The memory that one connection keeps: waiting messages, prepared statements, portals and rows. A
 * small amount is free, and the rest comes from pools that all connections share. Thread-safe.
 */
final class SessionMemory {
    static final String SQL_STATE = SqlState.OUT_OF_MEMORY;
    static final String NO_ROOM =
            "this node's memory for PostgreSQL sessions is exhausted; close"
                    + " prepared statements and portals, or give the node a larger heap";

    private static final long FREE_BYTES = 8 << 10;
    private static final int OBJECT_BYTES = 64;

    /** Rows of fewer bytes count like a statement; more come from the pool for results. */
    private static final long LARGE_ROWS_BYTES = 64 << 10;

    private final Share messages;
    private final Share kept;
    private final MemoryPool results;
    private long largeRowsBytes;

    /** The connection's share of one pool. */
    static final class Share {
        private final MemoryPool pool;
        private long bytes;

        private Share(MemoryPool pool) {
            this.pool = pool;
        }

        /** Reserves memory; returns false, and reserves nothing, if the pool has too little. */
        synchronized boolean take(long more) {
            long pooled = pooled(bytes + more) - pooled(bytes);
            if (pooled > 0 && !pool.take(pooled)) {
                return false;
            }
            bytes += more;
            return true;
        }

        synchronized void give(long less) {
            long pooled = pooled(bytes) - pooled(bytes - less);
            if (pooled > 0) {
                pool.give(pooled);
            }
            bytes -= less;
        }

        private synchronized void giveAll() {
            give(bytes);
        }

        private static long pooled(long bytes) {
            return Math.max(0, bytes - FREE_BYTES);
        }
    }

    SessionMemory(MemoryPool messages, MemoryPool sessions, MemoryPool results) {
        this.messages = new Share(messages);
        this.kept = new Share(sessions);
        this.results = results;
    }

    /** For unanswered messages. Separate from the rest, so that Close is always accepted. */
    Share messages() {
        return messages;
    }

    /** For prepared statements and portals. */
    Share kept() {
        return kept;
    }

    /** Estimates the memory of a queued message. */
    static long bytesOf(FrontendMessage message) {
        long bytes = OBJECT_BYTES;
        if (message instanceof FrontendMessage.Query query) {
            bytes += 2L * query.text().length();
        } else if (message instanceof FrontendMessage.Parse parse) {
            bytes +=
                    2L * (parse.name().length() + parse.text().length())
                            + 4L * parse.types().length;
        } else if (message instanceof FrontendMessage.Bind bind) {
            bytes += 2L * (bind.portal().length() + bind.statement().length());
            bytes += 2L * (bind.parameterFormats().length + bind.resultFormats().length);
            for (byte[] parameter : bind.parameters()) {
                bytes += OBJECT_BYTES + (parameter == null ? 0 : 2L * parameter.length);
            }
        } else if (message instanceof FrontendMessage.Describe describe) {
            bytes += 2L * describe.name().length();
        } else if (message instanceof FrontendMessage.Execute execute) {
            bytes += 2L * execute.portal().length();
        } else if (message instanceof FrontendMessage.Close close) {
            bytes += 2L * close.name().length();
        }
        return bytes;
    }

    /** Estimates the memory of a list of values. */
    static long bytesOf(Iterable<?> values) {
        long bytes = OBJECT_BYTES;
        for (Object value : values) {
            bytes += value == null ? 4 : value instanceof String text ? 48 + text.length() : 32;
        }
        return bytes;
    }

    static SQLException noRoom() {
        return ProtocolErrors.of(SQL_STATE, NO_ROOM);
    }

    /** Takes memory for the rows of a query until they are sent. */
    synchronized void takeRows(long more) throws SQLException {
        if (more < LARGE_ROWS_BYTES ? !kept.take(more) : !results.takeIfAnyLeft(more)) {
            throw noRoom();
        }
        largeRowsBytes += more < LARGE_ROWS_BYTES ? 0 : more;
    }

    synchronized void giveRows(long less) {
        if (less < LARGE_ROWS_BYTES) {
            kept.give(less);
        } else {
            results.give(less);
            largeRowsBytes -= less;
        }
    }

    /** Releases all memory. The connection must be closed, with no work still running. */
    synchronized void close() {
        messages.giveAll();
        kept.giveAll();
        results.give(largeRowsBytes);
        largeRowsBytes = 0;
    }
}
