package io.nextval.server.state.view;

import io.nextval.server.command.value.Summary;
import io.nextval.sql.model.Days;

import org.jspecify.annotations.Nullable;

import java.util.Objects;

/**
 * The ledger entry of one number, or of a range that was skipped or summarized. Immutable.
 *
 * <p>Times are the leader's wall clock in milliseconds since 1970, or 0 if unknown. A user is an id
 * of the catalog, 0 if unauthenticated, or below 0 for {@link AccountList#restoredUser}.
 *
 * @param number the first number, if this is a range
 * @param drawnMillis when it was drawn or skipped
 * @param drawer the user who drew or skipped it
 * @param key the idempotency key of the draw, null if there was none
 * @param endedMillis when it was settled, made void or skipped; 0 while it is open
 * @param ender the user who ended it; 0 while it is open
 * @param reason why it is void or skipped; otherwise null
 * @param span the rest of a skipped or summarized range; otherwise null
 * @param day the date of the document, if its sequence needs one; see {@link Days}
 */
public record Account(
        long number,
        long drawnMillis,
        long drawer,
        @Nullable String key,
        State state,
        long endedMillis,
        long ender,
        @Nullable String reason,
        @Nullable Span span,
        int day) {

    /** The state of a number. */
    public enum State {
        /** Drawn, and neither settled nor voided yet. */
        OPEN(0, "open"),
        /** The application has stored the document with this number. */
        SETTLED(1, "settled"),
        /** No document will ever have this number. */
        VOID(2, "void"),
        /** The sequence was moved past it; a lost cluster or another system may have issued it. */
        SKIPPED(3, "skipped"),
        /**
         * A range of settled numbers whose single accounts have been replaced by a {@link Summary}.
         */
        SUMMARIZED(4, "summarized");

        private final int code;
        private final String word;

        State(int code, String word) {
            this.code = code;
            this.word = word;
        }

        /** The code in snapshots. */
        public int code() {
            return code;
        }

        /** The name that users see. */
        public String word() {
            return word;
        }
    }

    /**
     * Where a range ends, and the sequence's increment within it.
     *
     * @param summary null if the range was skipped
     */
    public record Span(long last, long step, @Nullable Summary summary) {
        public Span(long last, long step) {
            this(last, step, null);
        }
    }

    /** An account without the date of a document. */
    public Account(
            long number,
            long drawnMillis,
            long drawer,
            @Nullable String key,
            State state,
            long endedMillis,
            long ender,
            @Nullable String reason,
            @Nullable Span span) {
        this(number, drawnMillis, drawer, key, state, endedMillis, ender, reason, span, Days.NONE);
    }

    /** The account of a number that was just drawn. */
    public static Account drawn(long number, long wallMillis, long user, @Nullable String key) {
        return new Account(number, wallMillis, user, key, State.OPEN, 0, 0, null, null);
    }

    /** The account of numbers that were just skipped. */
    public static Account skipped(
            long first, Span span, long wallMillis, long user, String reason) {
        return new Account(
                first, wallMillis, user, null, State.SKIPPED, wallMillis, user, reason, span);
    }

    /** A range of settled numbers, with the times of its first draw and of its last settle. */
    public static Account summarized(long first, Span span, long drawnMillis, long endedMillis) {
        return new Account(
                first, drawnMillis, 0, null, State.SUMMARIZED, endedMillis, 0, null, span);
    }

    /** The digests of a summarized range; null for any other account. */
    public @Nullable Summary summary() {
        return span == null ? null : span.summary();
    }

    public boolean open() {
        return state == State.OPEN;
    }

    /** The last number that this account covers. */
    public long last() {
        return span == null ? number : span.last();
    }

    /** How many numbers the account covers, capped at {@code Long.MAX_VALUE}. */
    public long count() {
        if (span == null) {
            return 1;
        }
        long steps =
                span.step() > 0
                        ? Long.divideUnsigned(span.last() - number, span.step())
                        : Long.divideUnsigned(number - span.last(), -span.step());
        return steps < 0 || steps == Long.MAX_VALUE ? Long.MAX_VALUE : steps + 1;
    }

    /**
     * The same number, settled or void.
     *
     * @param why why it is void; null if it is settled
     */
    public Account ended(@Nullable String why, long wallMillis, long user) {
        State end = why == null ? State.SETTLED : State.VOID;
        return new Account(number, drawnMillis, drawer, key, end, wallMillis, user, why, null, day);
    }

    public Account withKey(String text) {
        return new Account(
                number, drawnMillis, drawer, text, state, endedMillis, ender, reason, span, day);
    }

    /** Returns a copy with this document date. */
    public Account on(int date) {
        return date == day
                ? this
                : new Account(
                        number,
                        drawnMillis,
                        drawer,
                        key,
                        state,
                        endedMillis,
                        ender,
                        reason,
                        span,
                        date);
    }

    /** A part of this skipped range. */
    public Account part(long first, long last) {
        Span part = new Span(last, Objects.requireNonNull(span).step());
        return new Account(
                first, drawnMillis, drawer, key, state, endedMillis, ender, reason, part);
    }

    /** Returns a copy with unknown times. */
    public Account undated() {
        return new Account(number, 0, drawer, key, state, 0, ender, reason, span);
    }
}
