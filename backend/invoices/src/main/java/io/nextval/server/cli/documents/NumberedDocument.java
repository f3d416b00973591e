package io.nextval.server.cli.documents;

import io.nextval.numbering.RowKey;
import io.nextval.numbering.ledger.KeyedDraws;
import io.nextval.server.auditreport.ReportedAccount;
import io.nextval.server.cli.spill.Codec;
import io.nextval.server.command.value.AccountEntry;
import io.nextval.server.state.view.Account;
import io.nextval.sql.model.Days;

import org.jspecify.annotations.Nullable;

import java.nio.ByteBuffer;
import java.util.UUID;

/**
 * A row of an application that has a number. An absent text is empty.
 *
 * @param key the idempotency key of its draw
 * @param line where its row begins in the file, or its position in the result of a query
 * @param series empty unless the sequence has series
 * @param day a date that gives its counter and its text, if the sequence needs one; see {@code
 *     Days}
 * @param statedDay the date in its row; differs from {@code day} if that is missing or gives
 *     another text
 * @param code the formatted number, if the row has that instead of the bare one
 * @param state settled, unless the row says otherwise
 * @param reason why it is void
 * @param source the file or the database, for messages
 * @param marks what tells its row from another one with the same number
 * @param id that of its row, if the source has that instead of a key
 * @param rowKey {@code row@key:UUID}, if its row has that UUID in a key column. The account may
 *     have another key, if the number is older than that column
 * @param table the position, from 1, of its source among the described tables; or {@link #EXPORT}
 */
public record NumberedDocument(
        String key,
        long number,
        long line,
        String series,
        int day,
        int statedDay,
        String code,
        Account.State state,
        String reason,
        String source,
        RowMarks marks,
        String id,
        String rowKey,
        int table) {
    /** The {@link #table} of a row of a file or a query. */
    public static final int EXPORT = 0;

    static final Codec<NumberedDocument> CODEC =
            new Codec<>() {
                @Override
                public void write(ByteBuffer out, NumberedDocument document) {
                    Codec.writeText(out, document.key);
                    out.putLong(document.number);
                    out.putLong(document.line);
                    Codec.writeText(out, document.series);
                    out.putInt(document.day);
                    out.putInt(document.statedDay);
                    Codec.writeText(out, document.code);
                    Codec.writeText(out, document.state.name());
                    Codec.writeText(out, document.reason);
                    Codec.writeText(out, document.source);
                    document.marks.write(out);
                    Codec.writeText(out, document.id);
                    Codec.writeText(out, document.rowKey);
                    out.putInt(document.table);
                }

                @Override
                public NumberedDocument read(ByteBuffer in) {
                    return new NumberedDocument(
                            Codec.readText(in),
                            in.getLong(),
                            in.getLong(),
                            Codec.readText(in),
                            in.getInt(),
                            in.getInt(),
                            Codec.readText(in),
                            Account.State.valueOf(Codec.readText(in)),
                            Codec.readText(in),
                            Codec.readText(in),
                            RowMarks.read(in),
                            Codec.readText(in),
                            Codec.readText(in),
                            in.getInt());
                }
            };

    /** Returns the {@link #rowKey} that an account's key is an attempt of; empty if it is none. */
    public static String rowKeyOf(String ofAccount) {
        return rowKeyOf(RowKey.uuidOf(ofAccount));
    }

    public static String rowKeyOf(@Nullable UUID key) {
        return key == null ? "" : RowKey.of(key, 1).text();
    }

    /** Returns a copy whose key has become the id of its row. */
    public NumberedDocument withKeyAsId(int ofTable) {
        return new NumberedDocument(
                "",
                number,
                line,
                series,
                day,
                statedDay,
                code,
                state,
                reason,
                source,
                marks.withId(key),
                key,
                rowKey,
                ofTable);
    }

    /** Returns a copy with the key and the state that its account must get. */
    public NumberedDocument as(String withKey, Account.State inState) {
        return new NumberedDocument(
                withKey, number, line, series, day, statedDay, code, inState, reason, source, marks,
                id, rowKey, table);
    }

    /** The row, as messages name it. */
    public String where() {
        return where(source, line, marks.label());
    }

    /** A query may return its rows in any order, so a row of a database has a label instead. */
    public static String where(String source, long line, String label) {
        return label.isEmpty() ? source + ":" + line : source + " (" + label + ")";
    }

    /** Says that an earlier row is another document with the same number, and why. */
    public String duplicates(NumberedDocument first) {
        return first.where()
                + " has number "
                + number
                + " too"
                + RepeatedNumbers.explain(this, first)
                + (table != EXPORT && table == first.table
                        ? "; if several sequences number this table, select the rows of each with where in its description"
                        : "");
    }

    public boolean dateContradictsText() {
        return statedDay != Days.NONE && statedDay != day;
    }

    /** What an export has in its key column. */
    public String keyOrId() {
        return key.isEmpty() && table == EXPORT ? id : key;
    }

    /** Whether an export has an integer for its key, which cannot be the UUID of a key column. */
    public boolean hasSerialIdAsKey() {
        return table == EXPORT && IdRange.isInteger(keyOrId().strip());
    }

    public boolean hasOtherKeyThan(ReportedAccount account) {
        return hasOtherKeyThan(account.key());
    }

    /** The bare id of a row matches the key that the driver's numbering has for that row. */
    public boolean hasOtherKeyThan(String drawn) {
        String given = keyOrId();
        if (given.isEmpty() || drawn.isEmpty() || KeyedDraws.Call.isAttemptOf(given, drawn)) {
            return false;
        }
        RowKey ofRow = RowKey.parse(drawn);
        return ofRow == null || !KnownNames.isSameId(ofRow.id(), given);
    }

    /**
     * Whether both have a date. An account that was restored from a bare text has only the first
     * day that fits.
     */
    public boolean hasDateToCompare(ReportedAccount account) {
        return statedDay != Days.NONE
                && account.day() != Days.NONE
                && (statedDay == account.day()
                        || account.drawnMillis() != 0
                        || (account.day() != account.period()
                                && Days.date(account.day()).getDayOfMonth() != 1));
    }

    public boolean hasOtherDateThan(ReportedAccount account) {
        return statedDay != account.day() && hasDateToCompare(account);
    }

    /**
     * Its account.
     *
     * @param drawnMillis of the open account that it replaces; 0 if there is none
     */
    public AccountEntry entry(String withKey, long drawnMillis, long nowMillis) {
        if (state == Account.State.SETTLED && !withKey.isEmpty()) {
            return AccountEntry.stored(number, withKey).on(day);
        }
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
