package io.nextval.sql.model;

import io.nextval.rules.FormatViolation;

/** The check digits that a {@link CodeFormat} can print. Stateless. */
final class CheckDigits {
    /** Letters and digits in a creditor reference of ISO 11649. */
    static final int REFERENCE_CHARS_MAX = 21;

    /** Digits before the check digits of Belgium's structured reference. */
    static final int BELGIAN_DIGITS = 10;

    private CheckDigits() {}

    /** The GS1 check digit of the digits in a text, as in EAN, GTIN and SSCC. */
    static String gs1(String text) {
        String digits = digits(text);
        int sum = 0;
        for (int i = 0; i < digits.length(); i++) {
            sum += (digits.charAt(digits.length() - 1 - i) - '0') * (i % 2 == 0 ? 3 : 1);
        }
        return Integer.toString((10 - sum % 10) % 10);
    }

    /** The two digits that end Belgium's structured reference: the remainder by 97, or 97 for 0. */
    static String belgian(String text) {
        String digits = digits(text);
        if (digits.length() != BELGIAN_DIGITS) {
            throw new FormatViolation(
                    "{be97} needs exactly "
                            + BELGIAN_DIGITS
                            + " digits before it, but \""
                            + text
                            + "\" has "
                            + digits.length());
        }
        long rest = Long.parseLong(digits) % 97;
        return rest == 0 ? "97" : (rest < 10 ? "0" : "") + rest;
    }

    static boolean isDigit(int c) {
        return c >= '0' && c <= '9';
    }

    static String digits(String text) {
        StringBuilder digits = new StringBuilder();
        text.chars().filter(CheckDigits::isDigit).forEach(c -> digits.append((char) c));
        return digits.toString();
    }

    /**
     * What remains of a text in a creditor reference: its ASCII letters and digits, in capitals.
     */
    static String asReference(String text) {
        StringBuilder kept = new StringBuilder();
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c <= 0x7F && Character.isLetterOrDigit(c)) {
                kept.append(Character.toUpperCase(c));
            }
        }
        return kept.toString();
    }

    /** The Luhn digit of the digits in a text. */
    static String luhn(String text) {
        int sum = 0;
        boolean doubled = true;
        for (int i = text.length() - 1; i >= 0; i--) {
            char c = text.charAt(i);
            if (c >= '0' && c <= '9') {
                int digit = (c - '0') * (doubled ? 2 : 1);
                sum += digit > 9 ? digit - 9 : digit;
                doubled = !doubled;
            }
        }
        return Integer.toString((10 - sum % 10) % 10);
    }

    /** The two digits of ISO 7064 MOD 97-10 over the letters and digits in a text. */
    static String mod97(String text) {
        return mod97Of(lettersAndDigits(text, "{mod97}"));
    }

    /** The two digits that follow "RF" in a creditor reference with this content. */
    static String rf(String text) {
        String reference = lettersAndDigits(text, "{rf}");
        if (reference.length() > REFERENCE_CHARS_MAX) {
            throw new FormatViolation(
                    "{rf} covers at most "
                            + REFERENCE_CHARS_MAX
                            + " letters and digits, but \""
                            + text
                            + "\" has "
                            + reference.length());
        }
        return mod97Of(reference + "RF");
    }

    private static String mod97Of(String text) {
        int rest = 0;
        for (int i = 0; i < text.length(); i++) {
            int value = Character.digit(text.charAt(i), Character.MAX_RADIX);
            rest = (rest * (value > 9 ? 100 : 10) + value) % 97;
        }
        int check = 98 - rest * 100 % 97;
        return (check < 10 ? "0" : "") + check;
    }

    /**
     * Drops punctuation. Anything outside ASCII is refused: the standards give it no value, and
     * what counts as a letter there depends on the version of Java.
     */
    private static String lettersAndDigits(String text, String field) {
        StringBuilder kept = new StringBuilder();
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c > 0x7F) {
                throw new FormatViolation(
                        field + " covers only ASCII characters, but \"" + text + "\" has others");
            } else if (Character.isLetterOrDigit(c)) {
                kept.append(c);
            }
        }
        return kept.toString();
    }
}
