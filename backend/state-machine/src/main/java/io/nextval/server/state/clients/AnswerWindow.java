package io.nextval.server.state.clients;

import io.nextval.server.state.value.Answer;
import io.nextval.server.state.value.BrokenStateException;

import org.jspecify.annotations.Nullable;

import java.util.Arrays;

/**
 * The recorded answers of one client, ascending by call number. The applying thread only.
 *
 * <p>Two parallel arrays, used from {@code head} to {@code tail}. Calls nearly always arrive and
 * are acknowledged in order, so adding appends and removing advances {@code head}; a late call is
 * inserted by shifting the later ones. There is no hashing, so nothing depends on hash order and a
 * client cannot choose slow call numbers: at worst a few thousand slots are shifted.
 */
public final class AnswerWindow {
    private static final long[] NO_CALLS = {};
    private static final Answer[] NO_ANSWERS = {};
    private static final int CAPACITY_MIN = 8;

    /** Larger arrays shrink when mostly empty, to stay within the size of {@link AnswerBytes}. */
    private static final int CAPACITY_KEPT = 16;

    private long[] calls = NO_CALLS;
    private @Nullable Answer[] answers = NO_ANSWERS;
    private int head;
    private int tail;
    private long bytes;

    public int size() {
        return tail - head;
    }

    /** The memory of the answers, see {@link AnswerBytes}. */
    long bytes() {
        return bytes;
    }

    /** The call at this index, counted from the lowest recorded one. */
    public long callAt(int index) {
        return calls[head + index];
    }

    public Answer answerAt(int index) {
        Answer answer = answers[head + index];
        if (answer == null) {
            throw new BrokenStateException("no answer is recorded for call " + callAt(index));
        }
        return answer;
    }

    /** The recorded answer to the call, or null. */
    public @Nullable Answer find(long call) {
        if (head == tail || call > calls[tail - 1]) {
            return null;
        }
        int at = Arrays.binarySearch(calls, head, tail, call);
        return at < 0 ? null : answers[at];
    }

    /** Records the answer to a call that has none yet. */
    void put(long call, Answer answer) {
        if (tail == calls.length) {
            makeRoom();
        }
        int at = tail;
        if (head != tail && call <= calls[tail - 1]) {
            at = -1 - Arrays.binarySearch(calls, head, tail, call);
            if (at < 0) {
                throw new BrokenStateException("call " + call + " was answered before");
            }
            System.arraycopy(calls, at, calls, at + 1, tail - at);
            System.arraycopy(answers, at, answers, at + 1, tail - at);
        }
        calls[at] = call;
        answers[at] = answer;
        bytes += AnswerBytes.of(answer);
        tail++;
    }

    /** Forgets all calls below this one; returns how many there were. */
    int dropBelow(long call) {
        int from = head;
        while (head < tail && calls[head] < call) {
            bytes -= AnswerBytes.of(answerAt(0));
            answers[head++] = null;
        }
        int dropped = head - from;
        if (head == tail) {
            head = 0;
            tail = 0;
        }
        if (calls.length > CAPACITY_KEPT && calls.length > 4 * size()) {
            resize(Math.max(CAPACITY_KEPT, 2 * size()));
        }
        return dropped;
    }

    /**
     * Compacts the arrays if at least half is free at the front, and otherwise reallocates them.
     */
    private void makeRoom() {
        int size = size();
        if (head >= CAPACITY_MIN && head >= size) {
            System.arraycopy(calls, head, calls, 0, size);
            System.arraycopy(answers, head, answers, 0, size);
            Arrays.fill(answers, size, tail, null);
            head = 0;
            tail = size;
        } else {
            resize(Math.max(CAPACITY_MIN, 2 * size));
        }
    }

    private void resize(int capacity) {
        int size = size();
        long[] newCalls = new long[capacity];
        Answer[] newAnswers = new Answer[capacity];
        System.arraycopy(calls, head, newCalls, 0, size);
        System.arraycopy(answers, head, newAnswers, 0, size);
        calls = newCalls;
        answers = newAnswers;
        head = 0;
        tail = size;
    }
}
