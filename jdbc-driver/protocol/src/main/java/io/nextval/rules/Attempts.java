package io.nextval.rules;

/**
 * The keys of later attempts. A number that replaces a void one is drawn with a key such as {@code
 * order 7 [attempt 2]}, while its document has {@code order 7}.
 */
public final class Attempts {
    /** What stands between the first key and the number of a later attempt. */
    public static final String MARK = " [attempt ";

    private Attempts() {}

    /** The key of an attempt, which counts from 1. */
    public static String key(String firstKey, int attempt) {
        return attempt == 1 ? firstKey : firstKey + MARK + attempt + "]";
    }

    /** The key without the suffix of a later attempt. Only the last suffix is removed. */
    public static String withoutSuffix(String key) {
        int at = suffixAt(key);
        return at < 0 ? key : key.substring(0, at);
    }

    /** The digits in the suffix of a later attempt; empty if the key has no suffix. */
    public static String digits(String key) {
        int at = suffixAt(key);
        return at < 0 ? "" : key.substring(at + MARK.length(), key.length() - 1);
    }

    /** Where the suffix of a later attempt begins; -1 if the key has none. */
    static int suffixAt(String key) {
        if (!key.endsWith("]")) {
            return -1;
        }
        int end = key.length() - 1;
        int digits = end;
        while (digits > 0 && key.charAt(digits - 1) >= '0' && key.charAt(digits - 1) <= '9') {
            digits--;
        }
        int at = digits - MARK.length();
        return digits < end && key.startsWith(MARK, at) ? at : -1;
    }
}
