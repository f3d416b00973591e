package io.nextval.jdbc.rows;

import static io.nextval.client.sequences.SequenceIdentity.UNKNOWN;

import io.nextval.client.ClientException;
import io.nextval.client.Deadline;
import io.nextval.client.calls.IdentityLookup;
import io.nextval.client.calls.PreparedProgram;
import io.nextval.client.sequences.SequenceIdentity;
import io.nextval.wire.SequenceRef;

import org.jspecify.annotations.Nullable;

/**
 * Carries {@code currval} through the session's own RENAME TO or SET SCHEMA. Created before the
 * statement is sent, and used by its thread.
 *
 * <p>The response does not say which sequence was renamed or which id it got, and other sessions
 * may change both names meanwhile. So the session looks up both names before and after. Each
 * sequence that gets a name takes an id from the name's slot. If the two slots assigned only one id
 * in between, it was for this rename: the old name still had the id that was seen before, and the
 * id of the new name is that of the same sequence. Otherwise {@code currval} becomes undefined.
 */
public final class SessionRename {
    private final SessionNumbers numbers;
    private final IdentityLookup identities;
    private final Deadline deadline;
    private final SequenceRef from;
    private final SequenceRef to;
    private final @Nullable SequenceIdentity fromBefore;
    private final @Nullable SequenceIdentity toBefore;

    /** Sends requests only if the session has a current value of the sequence. */
    public SessionRename(
            SessionNumbers numbers,
            PreparedProgram rename,
            IdentityLookup identities,
            Deadline deadline)
            throws ClientException {
        this.numbers = numbers;
        this.identities = identities;
        this.deadline = deadline;
        this.from = rename.program().sequences().get(0);
        this.to = rename.program().sequences().get(1);
        this.toBefore = numbers.has(from) ? identities.of(to, deadline) : null;
        this.fromBefore = toBefore == null ? null : identities.of(from, deadline);
    }

    /** Moves the current value after the statement has succeeded. */
    public void committed() {
        if (from.equals(to)) {
            return; // SET SCHEMA to the present schema changes nothing
        } else if (fromBefore == null || toBefore == null) {
            numbers.rename(from, UNKNOWN, to, UNKNOWN);
            return;
        }
        try {
            SequenceIdentity toAfter = identities.of(to, deadline);
            SequenceIdentity fromAfter = identities.of(from, deadline);
            int assignedInFromSlot = from.slot() == to.slot() ? 1 : 0;
            if (toAfter.id() != SequenceIdentity.MISSING
                    && toAfter.idsAssigned() == toBefore.idsAssigned() + 1
                    && fromAfter.idsAssigned() == fromBefore.idsAssigned() + assignedInFromSlot) {
                numbers.rename(from, fromBefore.id(), to, toAfter.id());
                return;
            }
        } catch (ClientException e) {
            // The rename has taken effect, so the statement must not fail.
        }
        numbers.unlink(from);
        numbers.unlink(to);
    }
}
