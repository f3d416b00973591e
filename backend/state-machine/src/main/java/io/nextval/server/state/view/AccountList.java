package io.nextval.server.state.view;

import org.jspecify.annotations.Nullable;

import java.math.BigInteger;
import java.util.Iterator;
import java.util.List;

/** A snapshot of a sequence's accounts at one log entry. Thread-safe. */
public interface AccountList {
    /** Whether the sequence is descending, so that its greatest number was drawn first. */
    boolean downwards();

    /**
     * The accounts from {@code least} to {@code greatest}, inclusive. They are unpacked lazily,
     * because there may be millions.
     *
     * @param openOnly whether to return only open accounts
     * @param latestFirst whether to reverse the order of drawing
     */
    Iterator<Account> between(long least, long greatest, boolean openOnly, boolean latestFirst);

    /** The summarized ranges in the order of drawing. Unpacks only the pages that have some. */
    Iterator<Account> summaries();

    /**
     * Whether every account has a time, and the times never decrease. May return a false negative.
     */
    boolean inTimeOrder();

    /** The name of a user of restored accounts, whose id is below 0. */
    String restoredUser(long id);

    /** How many accounts there are; a range is one. */
    long count();

    /** How many numbers are open. */
    long openCount();

    /** How many numbers are void. Visits every page. */
    long voidCount();

    /** How many numbers are skipped. Visits every page. */
    BigInteger skippedCount();

    /** How many numbers are summarized. Unpacks every page that has summaries. */
    long summarizedCount();

    /** The first number that is open; null if there is none. */
    @Nullable Account firstOpen();

    /** The last number up to which all have ended; null if the first one is open. */
    @Nullable Long settled();

    /** The last number whose account was forgotten; null if none was. */
    @Nullable Long forgotten();

    /** The account of a number, or the range around it; null if there is none. */
    @Nullable Account find(long number);

    /**
     * The accounts with this idempotency key, in the order of drawing. A restore or an earlier
     * release may have given a key several. Visits every page, and unpacks few.
     */
    List<Account> withKey(String key);
}
