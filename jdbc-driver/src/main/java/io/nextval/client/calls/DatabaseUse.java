package io.nextval.client.calls;

import io.nextval.client.ClientException;
import io.nextval.client.Deadline;
import io.nextval.client.TaskQueue;
import io.nextval.client.sequences.SequenceHandle;
import io.nextval.client.sequences.SequenceIdentity;
import io.nextval.client.sequences.SetOutcome;
import io.nextval.rules.SqlQuotes;
import io.nextval.wire.Notice;
import io.nextval.wire.Result;
import io.nextval.wire.Retry;
import io.nextval.wire.SequenceRef;

import org.jspecify.annotations.Nullable;

import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.logging.Logger;

/**
 * Tells the cluster which sequences an application's database uses, and on behalf of which database
 * they are created, altered and dropped. The cluster can then protect sequences that other
 * databases need. All connections of the JVM for one database share an instance. Thread-safe.
 *
 * <p>A sequence is announced at its first draw and again each day, because the cluster forgets
 * inactive databases. While older nodes prevent the cluster from tracking databases, draws still
 * work, but changes that could harm other databases are rejected.
 */
public final class DatabaseUse {
    /** The SQLSTATE of the warning that a change was skipped because of other databases. */
    private static final String KEPT = "01NV1";

    private static final String OLDER_MEMBERS = "NV007";

    /** An older server's response to syntax that it does not know. */
    private static final String SYNTAX_ERROR = "42601";

    /** Not used: the wrapping driver's commands name the schema of each sequence. */
    private static final String SCHEMA = "public";

    private static final String DROP = "DROP SEQUENCE ";
    private static final String DROP_IF_EXISTS = DROP + "IF EXISTS ";
    private static final long AGAIN_NANOS = TimeUnit.DAYS.toNanos(1);
    private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(30);
    private static final int REMEMBERED_MAX = 10_000;
    private static final Logger LOG = Logger.getLogger("io.nextval.routing");
    private static final TaskQueue BACKGROUND = new TaskQueue("nextval-announce", 2);

    private final Client client;
    private final String prefix;
    private final boolean owner;
    private final Map<SequenceRef, Long> announcedUntilNanos = new ConcurrentHashMap<>();

    /**
     * @param label the name that identifies the database
     * @param owner whether the application owns its sequences, so that its commands are executed
     *     even if other databases use them
     */
    DatabaseUse(Client client, String label, boolean owner) {
        this.client = client;
        this.prefix = "FOR DATABASE " + SqlQuotes.literal(label) + ' ';
        this.owner = owner;
    }

    /**
     * Announces that the database uses these sequences, unless that was done recently.
     *
     * @param reserved whether the draw can do without the cluster, so that it must not wait for it
     */
    public void announce(List<SequenceRef> sequences, boolean reserved, Deadline deadline)
            throws ClientException {
        for (SequenceRef sequence : sequences) {
            Long until = announcedUntilNanos.get(sequence);
            if (until != null && until - System.nanoTime() >= 0) {
                continue;
            }
            if (reserved) {
                remember(sequence, RETRY_NANOS);
                BACKGROUND.add(List.of(this, sequence), () -> sendUseQuietly(sequence));
            } else {
                sendUse(sequence, deadline);
            }
        }
    }

    private void sendUseQuietly(SequenceRef sequence) {
        try {
            sendUse(sequence, Deadline.after(RETRY_NANOS));
        } catch (ClientException e) {
            LOG.fine(() -> "the database will be named again later: " + e.getMessage());
        }
    }

    private void sendUse(SequenceRef sequence, Deadline deadline) throws ClientException {
        long again = AGAIN_NANOS;
        try {
            run(sequence.slot(), "USE SEQUENCE " + name(sequence), deadline);
        } catch (ClientException e) {
            if (!isOlder(e)) {
                throw e;
            }
            LOG.fine(() -> "drawing without naming the database: " + e.getMessage());
            again = RETRY_NANOS;
        }
        remember(sequence, again);
    }

    private void remember(SequenceRef sequence, long nanos) {
        if (announcedUntilNanos.size() >= REMEMBERED_MAX) {
            announcedUntilNanos.clear();
        }
        announcedUntilNanos.put(sequence, System.nanoTime() + nanos);
    }

    /** Executes a command on behalf of the database. */
    public Result execute(
            PreparedProgram prepared,
            List<@Nullable Object> parameters,
            ZoneId zone,
            Deadline deadline)
            throws ClientException {
        String sql = prepared.sql();
        int slot = prepared.program().slot();
        switch (prepared.program().tag()) {
            case "CREATE SEQUENCE" -> {
                try {
                    return run(slot, sql, deadline);
                } catch (ClientException e) {
                    if (!isOlder(e)) {
                        throw e;
                    }
                }
            }
            case "ALTER SEQUENCE" -> {
                if (!owner) {
                    return guarded(slot, sql, deadline);
                }
            }
            case "DROP SEQUENCE" -> {
                List<SequenceRef> dropped = prepared.program().sequences();
                if (!owner) {
                    return dropped.size() == 1
                            ? guarded(slot, sql, deadline)
                            : drop(dropped, sql.startsWith(DROP_IF_EXISTS), deadline);
                }
            }
            default -> {}
        }
        return client.execute(prepared, parameters, zone, deadline);
    }

    /**
     * Drops the sequences one by one, because different databases may use each. Without {@code
     * ifExists}, drops none if one is missing.
     */
    private Result drop(List<SequenceRef> dropped, boolean ifExists, Deadline deadline)
            throws ClientException {
        if (!ifExists) {
            for (SequenceRef sequence : dropped) {
                sendUse(sequence, deadline);
            }
        }
        List<Notice> notices = new ArrayList<>();
        for (SequenceRef sequence : dropped) {
            String sql = (ifExists ? DROP_IF_EXISTS : DROP) + name(sequence);
            notices.addAll(guarded(sequence.slot(), sql, deadline).notices());
        }
        return new Result(List.of(), List.of(), 0, notices);
    }

    /**
     * Sets a sequence, as {@link Client#setValue} does. The outcome has a warning if the change was
     * skipped.
     *
     * @throws ClientException 08007 if it may or may not have been set
     */
    public SetOutcome setValue(
            SequenceHandle handle, SequenceRef sequence, long value, boolean called, Deadline limit)
            throws ClientException {
        if (owner) {
            return client.setValue(handle, value, called, limit);
        }
        String place = (called ? " AFTER " : " FROM ") + value;
        Result result = guarded(sequence.slot(), "USE SEQUENCE " + name(sequence) + place, limit);
        return new SetOutcome(SequenceIdentity.UNKNOWN, result.notices());
    }

    private Result guarded(int slot, String sql, Deadline deadline) throws ClientException {
        Result result;
        try {
            result = run(slot, sql, deadline);
        } catch (ClientException e) {
            throw isOlder(e) ? refused(e) : e;
        }
        for (Notice notice : result.notices()) {
            if (notice.sqlState().equals(KEPT)) {
                LOG.warning(notice.message());
            }
        }
        return result;
    }

    private Result run(int slot, String sql, Deadline deadline) throws ClientException {
        return client.command(slot, SCHEMA, prefix + sql, deadline);
    }

    private static boolean isOlder(ClientException e) {
        return isOlder(e.sqlState());
    }

    /**
     * Returns whether the SQLSTATE means that the server or another node is too old for a request.
     */
    static boolean isOlder(String sqlState) {
        return sqlState.equals(OLDER_MEMBERS) || sqlState.equals(SYNTAX_ERROR);
    }

    private static ClientException refused(ClientException cause) {
        return new ClientException(
                "0AX00",
                Retry.NEVER,
                "the sequence was not changed, because the cluster cannot check"
                        + " whether applications of other databases use it ("
                        + cause.getMessage()
                        + "); upgrade and start all nodes, or set nextval.owner=true in the URL"
                        + " of the application that owns the sequence",
                cause);
    }

    private static String name(SequenceRef sequence) {
        return SqlQuotes.identifier(sequence.schema())
                + '.'
                + SqlQuotes.identifier(sequence.name());
    }
}
