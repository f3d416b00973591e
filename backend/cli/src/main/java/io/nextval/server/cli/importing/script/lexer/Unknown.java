package io.nextval.server.cli.importing.script.lexer;

/**
 * Why the reader does not know something.
 *
 * @param cause a clause such as "a value is computed"
 * @param repair a change to the file that removes the cause; empty if there is none
 */
public record Unknown(Line line, String cause, String repair) {
    public Unknown(Line line, String cause) {
        this(line, cause, "");
    }

    /** For the report, with the repair or else the remedy that always works. */
    public String describe(String remedy) {
        return line.file()
                + ", line "
                + line.number()
                + ": "
                + cause
                + "; "
                + (repair.isEmpty() ? remedy : repair);
    }
}
