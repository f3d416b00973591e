package io.nextval.numbering;

import org.jspecify.annotations.Nullable;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/** A table whose rows get their numbers after they have committed. */
public interface DueRows extends CommittedRows {
    /** Where the date of a draw comes from. */
    enum Dates {
        /** The table has no date. */
        NONE,
        /** Each row has its own. */
        GIVEN,
        /** A row without one gets the cluster's. */
        SET_IF_NULL
    }

    /** The columns of the table. */
    record Shape(boolean storesText, boolean hasSeries, Dates dates) {}

    /** A row as it was when its number was drawn, and as it should become. */
    record Change(Document before, Document after) {}

    Shape shape();

    /** Names the table and its database. A row's key is this text and its id. */
    String keyPrefix() throws SQLException;

    /** The id with this text; null if there can be none. */
    @Nullable Object id(String text);

    /** The ids of the final rows without a number, oldest first. */
    List<Object> due(int limit) throws SQLException;

    /**
     * Commits the changes in one transaction, and returns those that it has made. It leaves out a
     * row that differs from {@link Change#before}, or that another transaction has locked.
     */
    List<Change> store(List<Change> changes) throws SQLException;

    /** Called before a sequence is looked up, which it may create. */
    default void prepare(SequenceName sequence) throws SQLException {}

    @Override
    default List<Claim> claims(List<Account> open) throws SQLException {
        String prefix = keyPrefix();
        List<Claim> claims = new ArrayList<>();
        for (Account account : open) {
            String key = KeyedDraws.Call.firstKey(account.key());
            Object id =
                    key.startsWith(prefix)
                            ? id(key.substring(prefix.length()).replace("[[", "["))
                            : null;
            if (id != null) {
                claims.add(
                        new Claim(
                                id,
                                account.value(shape().storesText()),
                                NumberRef.ofKey(
                                        account.sequence(), account.series(), account.key()),
                                true));
            }
        }
        return claims;
    }

    /** A doubled bracket keeps an id from reading as the mark of a later attempt. */
    default String key(Object id) throws SQLException {
        return keyPrefix() + id.toString().replace("[", "[[");
    }
}
