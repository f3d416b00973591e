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

        /** Ids have the default of {@link MarginRule}, as it was when the dump was taken. */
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
     * Reads a first line. An earlier release shows a choice only by a number other than its
     * default.
     */
    static DumpMargin of(long values, String line) {
        if (line.contains(Kind.DEFAULT.words)) {
            return new DumpMargin(values, Kind.DEFAULT);
        }
        return values != MarginRule.VALUES_MIN || line.contains(Kind.CHOSEN.words)
                ? chosen(values)
                : new DumpMargin(values, Kind.INCOMPLETE);
    }

    public boolean isChosen() {
        return kind == Kind.CHOSEN;
    }

    /** The part of the first line. Earlier releases read the number, and ignore the rest. */
    String words() {
        return "sequences begin " + values + " steps further on" + kind.words;
    }
}
