package io.nextval.server.query.pattern;

import java.util.Arrays;
import java.util.BitSet;

/**
 * A text encoded so that RE2/J can apply PostgreSQL's rules to it. Immutable.
 *
 * <p>RE2/J has no constraint for the start or end of a word, and its {@code \b} knows only ASCII.
 * Each character is therefore framed by two markers: underscores for a word character, newlines for
 * any other. Between two frames, {@code \b} and the multiline {@code ^} and {@code $} see only the
 * markers, which makes all four word constraints exact.
 *
 * <p>To ignore case, a frame holds both the lower-case and the upper-case character. RE2/J's own
 * case folding runs at compile time, where it cannot be interrupted, and does not terminate for
 * some characters, such as U+1C80.
 */
final class FramedText {
    static final String WORD_START = "\\b(?m:^)";
    static final String WORD_END = "\\b(?m:$)";

    private static final String MARKER = "[_\\n]";

    private final String encoded;
    private final int[] offsets;

    FramedText(int[] text, boolean ignoreCase) {
        StringBuilder frames = new StringBuilder();
        offsets = new int[text.length + 1];
        for (int i = 0; i < text.length; i++) {
            int c = text[i];
            char marker = RegexClasses.isWord(c) ? '_' : '\n';
            frames.append(marker).appendCodePoint(ignoreCase ? Character.toLowerCase(c) : c);
            if (ignoreCase) {
                frames.appendCodePoint(Character.toUpperCase(c));
            }
            offsets[i + 1] = frames.append(marker).length();
        }
        encoded = frames.toString();
    }

    /** Returns an RE2/J atom that matches the frame of a character in, or not in, a set. */
    static String frameRegex(BitSet members, boolean negated, boolean ignoreCase) {
        String set = RegexClasses.toRegex(negated ? RegexClasses.complement(members) : members);
        if (ignoreCase) {
            set = negated ? set + set : "(?s:" + set + ".|." + set + ')';
        }
        return "(?:" + MARKER + set + MARKER + ')';
    }

    String encoded() {
        return encoded;
    }

    /** Returns the number of characters in the original text. */
    int length() {
        return offsets.length - 1;
    }

    /** Returns the offset in the encoded text at which a character's frame starts. */
    int offset(int index) {
        return offsets[index];
    }

    /** Returns the index of the first character whose frame starts at or after an offset. */
    int index(int offset) {
        int index = Arrays.binarySearch(offsets, offset);
        return index < 0 ? -index - 1 : index;
    }
}
