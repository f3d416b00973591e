package io.nextval.server.cli.documents;

import io.nextval.server.cli.backup.position.CounterPositions;
import io.nextval.sql.model.Days;
import io.nextval.sql.model.SequenceDefinition;
import io.nextval.sql.statement.AdvanceCounters.Position;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;

/** Where Nextval's own numbers begin in one counter, for {@link FirstAccounts}. One thread. */
final class CounterStart {
    private final long increment;
    private final List<Skipped> takenOver = new ArrayList<>(0);
    private final List<Skipped> skipped = new ArrayList<>(0);
    private Position position;
    private @Nullable Long firstAccount;

    /** The first number that Nextval has drawn, or has skipped as a margin. */
    private @Nullable Long firstOwn;

    private boolean hasForgotten;

    private record Skipped(long first, long last) {}

    CounterStart(SequenceDefinition definition) {
        increment = definition.increment();
        position = new Position("", Days.NONE, definition.start(), false);
    }

    void setPosition(Position position) {
        this.position = position;
    }

    void addForgotten() {
        hasForgotten = true;
    }

    void addSkipped(long first, long last, String reason) {
        addAccount(first, Takeover.isMargin(reason));
        if (reason.equals(Takeover.REASON)) {
            takenOver.add(new Skipped(first, last));
        } else if (precedesOwn(first)) {
            skipped.add(new Skipped(first, last));
        }
    }

    /** Takes a number that was voided because an earlier system has given it. */
    void addTaken(long number) {
        takenOver.add(new Skipped(number, number));
    }

    void addAccount(long number, boolean isOwn) {
        if (firstAccount == null || isBefore(number, firstAccount)) {
            firstAccount = number;
        }
        if (isOwn && precedesOwn(number)) {
            firstOwn = number;
        }
    }

    /** Whether the counter has accounts, or has had some. */
    boolean hasAccounts() {
        return firstAccount != null || hasForgotten;
    }

    /** A range ends at a step of the sequence, and an old number may lie before the next step. */
    boolean isTakenOver(long number) {
        return takenOver.stream()
                .anyMatch(
                        range ->
                                has(range, number)
                                        || (isBefore(range.last, number)
                                                && isBefore(number, range.last + increment)));
    }

    /** Whether the counter has passed a number before its first account. */
    boolean precedesAccounts(long number) {
        if (firstAccount != null) {
            return !hasForgotten && isBefore(number, firstAccount);
        }
        return !hasForgotten && CounterPositions.hasPassed(position, number, increment);
    }

    boolean wasSkippedBeforeFirstDraw(long number) {
        return !hasForgotten
                && precedesOwn(number)
                && skipped.stream().anyMatch(range -> has(range, number));
    }

    private boolean precedesOwn(long number) {
        return firstOwn == null || isBefore(number, firstOwn);
    }

    private boolean has(Skipped range, long number) {
        return !isBefore(number, range.first) && !isBefore(range.last, number);
    }

    private boolean isBefore(long number, long other) {
        return increment > 0 ? number < other : number > other;
    }
}
