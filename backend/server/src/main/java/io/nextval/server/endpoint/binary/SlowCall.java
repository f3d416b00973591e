package io.nextval.server.endpoint.binary;

import io.nextval.server.instruments.CallKind;
import io.nextval.server.instruments.CallOutcome;
import io.nextval.server.instruments.EntryTimes;
import io.nextval.server.instruments.LogText;
import io.nextval.server.instruments.SlowCalls;
import io.nextval.sql.Secrets;
import io.nextval.wire.Compile;
import io.nextval.wire.Execute;
import io.nextval.wire.Frame;
import io.nextval.wire.Next;
import io.nextval.wire.NextByName;
import io.nextval.wire.NumberFor;
import io.nextval.wire.Reserve;
import io.nextval.wire.SetValue;

import org.jspecify.annotations.Nullable;

import java.util.Locale;
import java.util.concurrent.TimeUnit;

/**
 * A slow call and its phases. Immutable; the times are from {@link System#nanoTime}.
 *
 * @param entry the log entry that carried it, or null
 * @param answered when the reply was ready
 * @param written when the reply was written to the client
 */
record SlowCall(
        Frame request,
        CallKind kind,
        CallOutcome outcome,
        ClientInfo client,
        long read,
        @Nullable EntryTimes entry,
        long answered,
        long written) {
    private static final int STATEMENT_CHARS = 200;
    private static final int NAME_CHARS = 255;

    /**
     * Returns the duration without deliberate waits: setval and others are answered only after
     * drivers have used up their blocks.
     */
    long nanos() {
        return written - read - waited();
    }

    private long waited() {
        return entry == null ? 0 : answered - entry.applied();
    }

    /** One line with the request, its duration, the time per phase, and the client. */
    String text(SlowCalls.NameLookup names) {
        StringBuilder line = new StringBuilder(160);
        appendRequest(line, names);
        line.append(", ").append(millis(written - read)).append(" ms");
        if (outcome != CallOutcome.OK) {
            line.append(", ").append(outcome.label());
        }
        // The texts of a statement are read before it is known what waits for the log.
        line.append(kind == CallKind.SQL ? ": statement " : ": queue ");
        if (entry == null) {
            line.append(millis(answered - read));
        } else {
            line.append(millis(entry.handedOver() - read));
            line.append(", log ").append(millis(entry.logNanos()));
            line.append(", followers ").append(millis(entry.followersNanos()));
            line.append(", apply ").append(millis(entry.applyNanos()));
            if (millis(waited()) > 0) {
                line.append(", outcome ").append(millis(waited()));
            }
        }
        line.append(", reply ").append(millis(written - answered)).append("; user ");
        LogText.append(line, client.user(), NAME_CHARS);
        line.append(" from ").append(client.address());
        if (!client.applicationName().isEmpty()) {
            line.append(", application ");
            LogText.append(line, client.applicationName(), NAME_CHARS);
        }
        return line.toString();
    }

    private static long millis(long nanos) {
        return TimeUnit.NANOSECONDS.toMillis(nanos);
    }

    private void appendRequest(StringBuilder line, SlowCalls.NameLookup names) {
        if (request instanceof Next next) {
            appendDraw(line, next.count(), names.of(next.group(), next.sequenceId()));
        } else if (request instanceof NextByName next) {
            appendDraw(line, next.count(), next.schema() + '.' + next.name());
        } else if (request instanceof Reserve block) {
            line.append("block of ").append(block.count()).append(" numbers of sequence ");
            LogText.append(line, block.schema() + '.' + block.name(), 2 * NAME_CHARS);
        } else if (request instanceof NumberFor number) {
            line.append("number_for of sequence ");
            LogText.append(line, number.schema() + '.' + number.name(), 2 * NAME_CHARS);
        } else if (request instanceof SetValue set) {
            line.append("SETVAL of sequence ");
            LogText.append(line, set.schema() + '.' + set.name(), 2 * NAME_CHARS);
        } else if (request instanceof Execute execute) {
            appendStatement(line, execute.sql());
        } else if (request instanceof Compile compile) {
            appendStatement(line, compile.sql());
        } else {
            line.append(request.getClass().getSimpleName());
        }
    }

    private static void appendDraw(StringBuilder line, long count, String sequence) {
        line.append("NEXTVAL of ").append(count).append(count == 1 ? " number" : " numbers");
        line.append(" of sequence ");
        LogText.append(line, sequence, 2 * NAME_CHARS);
    }

    /** Appends the statement only up to a password or secret, which must not be logged. */
    private static void appendStatement(StringBuilder line, String sql) {
        int password = sql.toLowerCase(Locale.ROOT).indexOf("password");
        String shown = password < 0 ? sql : sql.substring(0, password);
        int secret = Secrets.indexOfSequenceSecret(shown);
        LogText.append(line, secret < 0 ? shown : shown.substring(0, secret), STATEMENT_CHARS);
    }
}
