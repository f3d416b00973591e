package io.nextval.server.cli.backup;

import io.nextval.server.cli.backup.position.MarginRule;

/**
 * The margin that the statements of a dump include, as its first line states it.
 *
 * @param values how many values each sequence skips; with {@link Kind#DEFAULT}, ids may skip more
 */
public record DumpMargin(long values, Kind kind) {

    /** What a load may add to the statements. */
    public enum Kind {
        /** The user chose the margin, so every command loads the positions as they are. */
        CHOSEN(", as --margin says"),

        /**
         * A script loads the positions as they are. A restore or an import raises the margin to the
         * default for the dump's age.
         */
        DEFAULT(", and ids by the default margin"),

        /** Ids lack their default margin, as in releases up to 0.7.0, so the load adds it. */
        INCOMPLETE("");

        private final String words;

        Kind(String words) {
            this.words = words;
        }
    }

    public static DumpMargin chosen(long values) {
        return new DumpMargin(values, Kind.CHOSEN);
    }

    /**
     * Reads the first line of a dump. Releases up to 0.7.0 do not record whether the user chose the
     * margin, so only 0 counts as a choice. Any other number except their default may be the lower
     * limit of a scheduled backup, so a script runs with that margin and warns, and a restore or an
     * import raises it.
     */
    static DumpMargin of(long values, String line) {
        if (line.contains(Kind.DEFAULT.words)) {
            return new DumpMargin(values, Kind.DEFAULT);
        } else if (line.contains(Kind.CHOSEN.words) || values == 0) {
            return chosen(values);
        }
        return new DumpMargin(
                values, values == MarginRule.VALUES_MIN ? Kind.INCOMPLETE : Kind.DEFAULT);
    }

    public boolean isChosen() {
        return kind == Kind.CHOSEN;
    }

    /**
     * Returns the words that state the margin in a dump's first line. Earlier releases read the
     * number, and ignore the rest.
     */
    String words() {
        return "sequences begin " + values + " steps further on" + kind.words;
    }
}
