package io.nextval.server.cli.importing.script;

import org.jspecify.annotations.Nullable;

import java.math.BigInteger;
import java.util.Map;

/**
 * A sequence or a numbered column, as a file describes it. Values may exceed 64 bits.
 *
 * @param database empty if the file names none, or has only one
 * @param schema empty if the file names none
 * @param object the sequence; for a column its table
 * @param column null for a sequence
 * @param quoted whether the name was in quotes each time that it was written
 * @param type {@code smallint}, {@code integer} or {@code bigint}
 * @param last the last issued value; null if there is none, or the file does not give it
 * @param next the value that comes next; null if the file does not give it
 * @param said whether the file gives its position; otherwise {@code next} is its start
 * @param least the least value of its columns in the file's data; null if there is none
 * @param greatest the greatest one
 * @param columnTypes the type of each column that it fills, by table and column
 * @param owned whether a column owns it
 * @param doubt why {@code next} is not known, or may be wrong; empty if it is neither
 */
public record Found(
        String database,
        String schema,
        String object,
        @Nullable String column,
        boolean quoted,
        String type,
        BigInteger increment,
        BigInteger minimum,
        BigInteger maximum,
        boolean cycle,
        BigInteger start,
        @Nullable BigInteger last,
        @Nullable BigInteger next,
        boolean said,
        @Nullable BigInteger least,
        @Nullable BigInteger greatest,
        Map<String, String> columnTypes,
        boolean owned,
        String doubt) {

    /** A placeholder for the sequences that an unrecognised statement may define. */
    static Found unread(String reason) {
        BigInteger one = BigInteger.ONE;
        return new Found(
                "", "", "", null, false, "bigint", one, one, one, false, one, null, null, false,
                null, null, Map.of(), false, reason);
    }

    /** Whether {@code next} holds only if nothing has drawn from it since the script ran. */
    public boolean isAssumedUnused() {
        return doubt.equals(Doubts.ASSUMED_UNUSED) || doubt.equals(Doubts.NO_ROWS);
    }

    /** Whether this is no sequence, but a part of the file that may define some. */
    public boolean isUnreadPart() {
        return object.isEmpty();
    }
}
