package io.nextval.server.cli.backup;

/**
 * The margin that the statements of a dump include, as its first line states it.
 *
 * @param values how many values each sequence skips; with {@link Kind#DEFAULT}, ids may skip more
 */
public record DumpMargin(long values, Kind kind) {

    /** What a load may add to the statements. */
    public enum Kind {
        /** The margin is 0, so every command loads the positions as they are. */
        EXACT(", as --margin says"),

        /**
         * A script loads the positions as they are. A restore or an import raises the margin to the
         * default for the dump's age.
         */
        DEFAULT(", and ids by the default margin"),

        /** Ids lack their default margin, as in dumps of earlier releases, so the load adds it. */
        INCOMPLETE("");

        private final String words;

        Kind(String words) {
            this.words = words;
        }
    }

    /** Returns the margin of a new dump. Any number above 0 is a lower limit. */
    public static DumpMargin of(long values) {
        return new DumpMargin(values, values == 0 ? Kind.EXACT : Kind.DEFAULT);
    }

    /** Reads the first line of a dump of any release. */
    static DumpMargin of(long values, String line) {
        if (line.contains(Kind.DEFAULT.words)) {
            return new DumpMargin(values, Kind.DEFAULT);
        }
        return new DumpMargin(values, values == 0 ? Kind.EXACT : Kind.INCOMPLETE);
    }

    public boolean isExact() {
        return kind == Kind.EXACT;
    }

    /**
     * Returns the words that state the margin in a dump's first line. Earlier releases read the
     * number, and ignore the rest.
     */
    String words() {
        return "sequences begin " + values + " steps further on" + kind.words;
    }
}
