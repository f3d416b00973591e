package io.nextval.jdbc.batch;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;

/**
 * Finds runs of CREATE SEQUENCE statements in a batch, which a server executes together. The server
 * stops at the first one with a warning or an error. That one is then sent alone, as are a growing
 * number of its successors, since existing sequences tend to come in runs too. Used for one batch,
 * by its thread.
 */
public final class CreationRows {
    private static final String[] WORDS = {"CREATE", "SEQUENCE"};
    private static final int STATEMENTS_MAX = 500;
    private static final int CHARS_MAX = 65_536;
    private static final int ALONE_MAX = 64;

    /** How many statements are sent alone after the next one that interrupts a run. */
    private int penalty = 1;

    private int alone;

    /** The texts that are sent together from here on; none if this one is sent alone. */
    public List<@Nullable Object> next(List<StatementBatch.Entry> entries, int from) {
        List<@Nullable Object> texts = new ArrayList<>();
        if (alone > 0) {
            alone--;
            return texts;
        }
        int chars = 0;
        for (int i = from; i < entries.size() && texts.size() < STATEMENTS_MAX; i++) {
            String sql = entries.get(i).sql();
            if (sql == null || !creates(sql) || chars + sql.length() > CHARS_MAX) {
                break;
            }
            chars += sql.length();
            texts.add(sql);
        }
        return texts.size() > 1 ? texts : List.of();
    }

    /** Records how many of the statements that were sent together were executed. */
    public void executed(int sent, int count) {
        if (count == 0) {
            alone = penalty - 1; // besides the one that comes next in any case
            penalty = Math.min(2 * penalty, ALONE_MAX);
        } else {
            alone = count < sent ? 1 : 0;
            penalty = 1;
        }
    }

    /** Whether the text begins like a CREATE SEQUENCE and can be sent; the server parses it. */
    private static boolean creates(String sql) {
        int at = 0;
        for (String word : WORDS) {
            int start = at;
            while (at < sql.length() && Character.isWhitespace(sql.charAt(at))) {
                at++;
            }
            if ((at == start && at > 0) || !sql.regionMatches(true, at, word, 0, word.length())) {
                return false;
            }
            at += word.length();
        }
        return sql.chars().noneMatch(c -> Character.isSurrogate((char) c));
    }
}
