package io.nextval.server.state.view;

import org.jspecify.annotations.Nullable;

import java.util.Iterator;

/** The accounts of a sequence as they were at one entry of its group's log. Any thread. */
public interface AccountList {
    /** Whether the sequence falls, so that its greatest number was drawn first. */
    boolean downwards();

    /**
     * The accounts of all numbers from the least to the greatest, both included, made while they
     * are read: there may be millions.
     *
     * @param openOnly whether all but the open ones are left out
     * @param latestFirst whether they come against the order of their draws, and not in it
     */
    Iterator<Account> between(long least, long greatest, boolean openOnly, boolean latestFirst);

    /**
     * Whether every account has a time, and none an earlier one than the account before it. May be
     * false although that holds.
     */
    boolean inTimeOrder();

    /** The name of a user of restored accounts, whose id is below 0. */
    String restoredUser(long id);

    /** How many accounts there are; a skipped range is one. */
    long count();

    /** The last number up to which all have ended; null if the first one is open. */
    @Nullable Long settled();

    /** The last number whose account was forgotten; null if none was. */
    @Nullable Long forgotten();

    /** The account of a number, or the skipped range around it; null if there is none. */
    @Nullable Account find(long number);
}
