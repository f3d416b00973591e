package io.nextval.server.cli.importing.script;

/**
 * Why the reader does not know something.
 *
 * @param line of the file, from 1
 * @param cause a clause such as "a value is computed"
 */
record Unknown(long line, String cause) {
    /** For the report, with the remedy that always works. */
    String describe(String file) {
        return file
                + ", line "
                + line
                + ": "
                + cause
                + "; load the file into a database and import from that";
    }
}
