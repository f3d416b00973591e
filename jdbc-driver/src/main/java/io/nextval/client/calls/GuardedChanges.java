package io.nextval.client.calls;

import io.nextval.client.ClientException;
import io.nextval.client.Deadline;
import io.nextval.client.sequences.SequenceHandle;
import io.nextval.client.sequences.SequenceIdentity;
import io.nextval.client.sequences.SequencePosition;
import io.nextval.client.sequences.SetOutcome;
import io.nextval.rules.SqlQuotes;
import io.nextval.wire.Notice;
import io.nextval.wire.Result;
import io.nextval.wire.Retry;
import io.nextval.wire.SequenceRef;

import org.jspecify.annotations.Nullable;

import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.logging.Logger;

/**
 * Sends the CREATE, ALTER, DROP and setval of a wrapping URL, so that they neither move back nor
 * drop a sequence that has issued numbers, unless the application is its owner. Thread-safe.
 *
 * <p>The decision must be atomic with the change, so the cluster makes it, with {@code FOR
 * DATABASE}. That statement skips a harmful change if the sequence has a recent label other than
 * the statement's own, or if it has issued numbers and has no label at all. {@link #NEVER_RECORDED}
 * is unlike every label, which leaves two cases: the labels of earlier drivers have expired, or a
 * restart has made the sequence look unused. So a sequence that has left its start gets the label
 * {@link #PROTECTED} just before the change.
 */
public final class GuardedChanges {
    private static final String NEVER_RECORDED = "FOR DATABASE 'a wrapping URL' ";
    private static final String PROTECTED = "FOR DATABASE 'those with a wrapping URL' ";

    /** CREATE records its label, so it has one of its own. */
    private static final String REPEATED = "FOR DATABASE 'one that has created it again' ";

    private static final String EXISTS = "42P07";

    /** The SQLSTATE of the warning that a change was skipped. */
    private static final String KEPT = "01NV1";

    /** Not used: the wrapping driver's commands name the schema of each sequence. */
    private static final String SCHEMA = "public";

    private static final String DROP = "DROP SEQUENCE ";
    private static final String DROP_IF_EXISTS = DROP + "IF EXISTS ";
    private static final Logger LOG = Logger.getLogger("io.nextval.routing");

    private final Client client;
    private final boolean owner;

    /**
     * @param owner whether the application may move sequences back, and drop them
     */
    public GuardedChanges(Client client, boolean owner) {
        this.client = client;
        this.owner = owner;
    }

    /**
     * Executes a command on these sequences. The result has a warning if the change was skipped.
     */
    public Result execute(
            PreparedProgram prepared,
            List<SequenceRef> sequences,
            List<@Nullable Object> parameters,
            ZoneId zone,
            Deadline deadline)
            throws ClientException {
        String sql = prepared.sql();
        String tag = prepared.program().tag();
        if (!owner && (tag.equals("ALTER SEQUENCE") || tag.equals("DROP SEQUENCE"))) {
            return sequences.size() > 1 && tag.equals("DROP SEQUENCE")
                    ? drop(sequences, sql.startsWith(DROP_IF_EXISTS), deadline)
                    : guarded(prepared.program().slot(), sequences, sql, deadline);
        }
        try {
            return client.execute(prepared, parameters, zone, deadline);
        } catch (ClientException e) {
            if (!tag.equals("CREATE SEQUENCE") || !e.sqlState().equals(EXISTS)) {
                throw e;
            }
            return createAgain(prepared, sequences, e, deadline);
        }
    }

    /**
     * Succeeds if the sequence has this definition, because each database runs the same migration,
     * and because a script may have had its DROP skipped.
     */
    private Result createAgain(
            PreparedProgram prepared,
            List<SequenceRef> sequences,
            ClientException exists,
            Deadline deadline)
            throws ClientException {
        try {
            for (SequenceRef sequence : sequences) {
                protect(sequence, deadline);
            }
            return run(prepared.program().slot(), REPEATED + prepared.sql(), deadline);
        } catch (ClientException e) {
            if (e.sqlState().equals(EXISTS)) {
                throw new ClientException(
                        EXISTS,
                        Retry.NEVER,
                        exists.getMessage()
                                + ", with another definition. If a DROP came first, the cluster has skipped it, because the sequence is in use; change it with ALTER SEQUENCE, or set nextval.owner=true in the URL",
                        exists);
            }
            throw e;
        }
    }

    /** Drops the sequences one by one. Without {@code ifExists}, drops none if one is missing. */
    private Result drop(List<SequenceRef> dropped, boolean ifExists, Deadline deadline)
            throws ClientException {
        if (!ifExists) {
            for (SequenceRef sequence : dropped) {
                SequenceIdentity found = client.identities().of(sequence, deadline);
                if (found.id() == SequenceIdentity.MISSING) {
                    String message = "sequence \"" + sequence.name() + "\" does not exist";
                    throw new ClientException("42P01", Retry.NEVER, message);
                }
            }
        }
        List<Notice> notices = new ArrayList<>();
        for (SequenceRef sequence : dropped) {
            String sql = (ifExists ? DROP_IF_EXISTS : DROP) + name(sequence);
            notices.addAll(guarded(sequence.slot(), List.of(sequence), sql, deadline).notices());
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
        String sql = "USE SEQUENCE " + name(sequence) + place;
        Result result = guarded(sequence.slot(), List.of(sequence), sql, limit);
        return new SetOutcome(SequenceIdentity.UNKNOWN, result.notices());
    }

    private Result guarded(int slot, List<SequenceRef> sequences, String sql, Deadline deadline)
            throws ClientException {
        for (SequenceRef sequence : sequences) {
            if (mayHaveLeftItsStart(sequence, deadline)) {
                protect(sequence, deadline);
            }
        }
        Result result = run(slot, NEVER_RECORDED + sql, deadline);
        List<Notice> notices = result.notices().stream().map(GuardedChanges::explained).toList();
        notices.stream()
                .filter(notice -> notice.sqlState().equals(KEPT))
                .forEach(notice -> LOG.warning(notice.message()));
        return new Result(result.columns(), result.rows(), result.updateCount(), notices);
    }

    private boolean mayHaveLeftItsStart(SequenceRef sequence, Deadline deadline)
            throws ClientException {
        Result found;
        try {
            found =
                    client.execute(
                            client.compile(SCHEMA, SequencePosition.QUERY, List.of(), deadline),
                            Arrays.asList(sequence.schema(), sequence.name()),
                            deadline);
        } catch (ClientException e) {
            return true; // if the cause is an outage, the next statement reports it
        }
        return !found.notices().isEmpty()
                || found.rows().stream().anyMatch(row -> !SequencePosition.of(row).untouched());
    }

    private void protect(SequenceRef sequence, Deadline deadline) throws ClientException {
        try {
            run(sequence.slot(), PROTECTED + "USE SEQUENCE " + name(sequence), deadline);
        } catch (ClientException e) {
            // The change itself decides whether a missing sequence or privilege is an error.
            if (!Set.of("42P01", "3F000", "42501").contains(e.sqlState())) {
                throw e;
            }
        }
    }

    /** Replaces the cluster's reason for skipping a change, which speaks of labels. */
    private static Notice explained(Notice notice) {
        return notice.sqlState().equals(KEPT)
                ? new Notice(
                        KEPT,
                        notice.message()
                                .replaceFirst(
                                        "(?s)(\" was not (?:dropped|changed|set back)): .*",
                                        "$1, because it is in use, and its numbers could be issued again; to force the change, set nextval.owner=true in the URL, or use a direct connection to the cluster"))
                : notice;
    }

    private Result run(int slot, String sql, Deadline deadline) throws ClientException {
        return client.command(slot, SCHEMA, sql, deadline);
    }

    private static String name(SequenceRef sequence) {
        return SqlQuotes.identifier(sequence.schema())
                + '.'
                + SqlQuotes.identifier(sequence.name());
    }
}
