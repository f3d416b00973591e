package io.nextval.server.cli.importing.script.lexer;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * The SQL dialect of a file, which determines how names and quotes are read.
 *
 * <p>Each dialect's first pattern matches the header of its dump tool, and is conclusive.
 */
public enum Dialect {
    POSTGRESQL(
            "PostgreSQL",
            "^-- PostgreSQL database (cluster )?dump",
            "^\\\\(restrict|connect|\\.)",
            "\\bpg_catalog\"?\\.",
            "::\"?regclass\\b",
            "^COPY .* FROM stdin",
            "\\bstandard_conforming_strings\\b",
            "\\bOWNER TO\\b",
            "\\bOWNED BY\\b",
            "\\bLANGUAGE ['\"]?plpgsql\\b",
            "\\b(big|small)?serial\\b",
            "^-- Adminer .* PostgreSQL\\b",
            "\\bpg_get_serial_sequence\\b",
            "^DO\\s+\\$",
            "\\bsetval\"?\\s*\\(\\s*'"),
    MYSQL(
            "MariaDB or MySQL",
            "^-- (MySQL|MariaDB|phpMyAdmin SQL) dump",
            "/\\*M?!\\d",
            "`",
            "\\bENGINE\\s*=",
            "\\bAUTO_INCREMENT\\b",
            "^DELIMITER\\b",
            "\\bsetval\\s*\\(\\s*(?!pg_)[`a-z]"),
    ORACLE(
            "Oracle",
            "^--  DDL for \\w+ ",
            "^/[ \\t]*$",
            "\\bVARCHAR2\\b",
            "\\bNUMBER\\s*\\(",
            "\\bNOORDER\\b",
            "\\bNOKEEP\\b",
            "\\b9{27,28}\\b",
            "^(REM|PROMPT|SPOOL|WHENEVER)\\b",
            "^SET (DEFINE|ECHO|FEEDBACK|SERVEROUTPUT|SQLBLANKLINES)\\b"),
    SQL_SERVER(
            "SQL Server",
            "^/\\*{6} Object: ",
            "^GO[ \\t]*$",
            "\\[dbo\\]",
            "\\]\\.\\[",
            "\\bAS \\[\\w+\\]",
            "\\bIDENTITY\\s*\\(\\s*\\d+\\s*,",
            "\\bDBCC CHECKIDENT\\b",
            "^SET (ANSI_NULLS|QUOTED_IDENTIFIER|IDENTITY_INSERT)\\b",
            "\\bNVARCHAR\\b"),
    DB2(
            "DB2",
            "^-- This CLP file was created using DB2LOOK",
            "^CONNECT TO \\w+",
            "\\bIN \"USERSPACE",
            "\\bSTART WITH \\+\\d",
            "\\bNO ORDER\\b",
            "\\b(OCTETS|CODEUNITS32)\\)",
            "^SET CURRENT SCHEMA\\b",
            "^--#SET TERMINATOR\\b"),
    H2(
            "H2",
            "^-- H2 \\d",
            "^CREATE (MEMORY|CACHED) TABLE\\b",
            "^CREATE USER IF NOT EXISTS .* SALT\\b",
            "\\bSYSTEM_SEQUENCE_"),
    /** SQL without vendor-specific features. */
    STANDARD("");

    private static final int CERTAIN = 100;

    private final String words;

    @SuppressWarnings("ImmutableEnumChecker") // toList returns an immutable list
    private final List<Pattern> marks;

    Dialect(String words, String... marks) {
        this.words = words;
        int flags = Pattern.MULTILINE | Pattern.CASE_INSENSITIVE;
        this.marks = Arrays.stream(marks).map(mark -> Pattern.compile(mark, flags)).toList();
    }

    /** The database's display name. */
    public String words() {
        return words;
    }

    /** The dialects that best match the beginning of a text: none, one, or several in a tie. */
    public static List<Dialect> of(String beginning) {
        List<Dialect> best = new ArrayList<>();
        int most = 1;
        for (Dialect dialect : values()) {
            int found = dialect.marksIn(beginning);
            if (found > most) {
                best.clear();
                most = found;
            }
            if (found == most) {
                best.add(dialect);
            }
        }
        return best;
    }

    /** Whether a text begins as the tool of this database begins its dumps. */
    public boolean isDump(String beginning) {
        return !marks.isEmpty() && marks.get(0).matcher(beginning).find();
    }

    /**
     * Whether a tool exported the text from a database, with or without its header. The START of a
     * sequence then says nothing about its position.
     */
    public boolean isExport(String beginning) {
        return switch (this) {
            case POSTGRESQL, STANDARD ->
                    has(
                            beginning,
                            "^-- (PostgreSQL database (cluster )?dump|Name: .*; Type: .*; Schema: )"
                                    + "|^SELECT pg_catalog.set_config\\('search_path', '', false\\)");
            case SQL_SERVER ->
                    isDump(beginning)
                            || has(beginning, "^SET ANSI_NULLS ON\\s+GO$|\\bPAD_INDEX = |^ AS \\[");
            case DB2 ->
                    isDump(beginning)
                            || has(beginning, "^-- DDL Statements for |\\bSTART WITH \\+\\d");
            case MYSQL, ORACLE, H2 -> false;
        };
    }

    /** Whether a text has the exact header of a tool that also writes a last line. */
    public boolean promisesLastLine(String beginning) {
        return (this == POSTGRESQL || this == MYSQL)
                && has(
                        beginning,
                        "^-- (PostgreSQL database( cluster)?|MySQL|MariaDB) dump( \\d+\\.\\d|[ \\t]*$)");
    }

    private static boolean has(String text, String mark) {
        return Pattern.compile(mark, Pattern.MULTILINE).matcher(text).find();
    }

    private int marksIn(String text) {
        int found = 0;
        for (Pattern mark : marks) {
            // Comments in any dialect put names in backticks, as Prisma's warnings do.
            boolean backtick = mark.pattern().equals("`");
            if (mark.matcher(backtick ? Spaces.withoutComments(text) : text).find()) {
                found += mark.equals(marks.get(0)) ? CERTAIN : 1;
            }
        }
        return found;
    }

    /** A name as the source database stores it. */
    public String name(String text, boolean quoted) {
        return switch (this) {
            case POSTGRESQL, STANDARD -> quoted ? text : text.toLowerCase(Locale.ROOT);
            // Old versions of db2look pad schema names with blanks.
            case DB2 -> quoted ? text.stripTrailing() : text.toUpperCase(Locale.ROOT);
            case ORACLE, H2 -> quoted ? text : text.toUpperCase(Locale.ROOT);
            case MYSQL, SQL_SERVER -> text;
        };
    }

    /** The default schema, unless the file sets another. */
    public String home() {
        return switch (this) {
            case POSTGRESQL -> "public";
            case SQL_SERVER -> "dbo";
            case H2 -> "PUBLIC";
            case MYSQL, ORACLE, DB2, STANDARD -> "";
        };
    }

    /** Normalises a name for comparison. */
    public String key(String name) {
        return this == MYSQL || this == SQL_SERVER ? name.toLowerCase(Locale.ROOT) : name;
    }

    /** Whether identity and serial columns have sequences of their own that SQL can name. */
    public boolean columnsHaveSequences() {
        return this == POSTGRESQL || this == STANDARD;
    }

    /** Whether a draw moves the stored position to the end of a block of CACHE values. */
    public boolean storesCachedBlock() {
        return this == POSTGRESQL || this == MYSQL || this == STANDARD;
    }

    /** Whether START in a dump is the current position, unless the dump gives another. */
    public boolean startIsPosition() {
        return this == ORACLE || this == H2;
    }
}
