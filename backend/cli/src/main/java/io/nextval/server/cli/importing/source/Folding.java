package io.nextval.server.cli.importing.source;

import java.util.Locale;

/** Maps a source's name so that the same unquoted SQL finds the sequence in the cluster. */
enum Folding {
    /**
     * The source folds unquoted names to upper case. Only all-upper-case names become lower case.
     */
    UPPER_CASE_THERE {
        @Override
        String fold(String name) {
            return name.equals(name.toUpperCase(Locale.ROOT))
                    ? name.toLowerCase(Locale.ROOT)
                    : name;
        }
    },
    /** The source keeps the case of unquoted names. All names become lower case. */
    AS_WRITTEN_THERE {
        @Override
        String fold(String name) {
            return name.toLowerCase(Locale.ROOT);
        }
    };

    abstract String fold(String name);
}
