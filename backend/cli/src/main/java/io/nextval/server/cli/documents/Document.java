package io.nextval.server.cli.documents;

import io.nextval.server.cli.spill.Codec;
import io.nextval.server.command.AccountEntry;
import io.nextval.server.state.view.Account;

import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;

/**
 * A row of an application that has a number. An absent text is empty.
 *
 * @param key the idempotency key of its draw
 * @param line where its row begins in the file, or its position in the result of a query
 * @param series empty unless the sequence has series
 * @param day the date of the document, if the sequence needs one; see {@code Days}
 * @param code the formatted number, if the row has that instead of the bare one
 * @param state settled, unless the row says otherwise
 * @param reason why it is void
 * @param source the file or the database, for messages
 */
public record Document(
        String key,
        long number,
        long line,
        String series,
        int day,
        String code,
        Account.State state,
        String reason,
        String source) {
    static final Codec<Document> CODEC =
            new Codec<>() {
                @Override
                public void write(DataOutput out, Document document) throws IOException {
                    Codec.writeText(out, document.key);
                    out.writeLong(document.number);
                    out.writeLong(document.line);
                    Codec.writeText(out, document.series);
                    out.writeInt(document.day);
                    Codec.writeText(out, document.code);
                    Codec.writeText(out, document.state.name());
                    Codec.writeText(out, document.reason);
                    Codec.writeText(out, document.source);
                }

                @Override
                public Document read(DataInput in) throws IOException {
                    return new Document(
                            Codec.readText(in),
                            in.readLong(),
                            in.readLong(),
                            Codec.readText(in),
                            in.readInt(),
                            Codec.readText(in),
                            Account.State.valueOf(Codec.readText(in)),
                            Codec.readText(in),
                            Codec.readText(in));
                }
            };

    /** The row, as messages name it. */
    public String where() {
        return source + ":" + line;
    }

    /** Its account, for a number that has none. */
    AccountEntry entry(long nowMillis) {
        return entry(key, 0, nowMillis);
    }

    /**
     * Its account, which takes the place of an open one with this key and this time of the draw.
     */
    AccountEntry entry(String withKey, long drawnMillis, long nowMillis) {
        return new AccountEntry(
                AccountEntry.Kind.valueOf(state.name()),
                number,
                number,
                0,
                drawnMillis,
                "",
                withKey,
                state == Account.State.OPEN ? 0 : nowMillis,
                "",
                reason,
                day);
    }
}
