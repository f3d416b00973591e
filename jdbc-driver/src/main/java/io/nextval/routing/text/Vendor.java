package io.nextval.routing.text;

import java.util.Locale;

/**
 * The dialect differences that matter for finding sequence calls, such as quoting and case folding.
 */
public enum Vendor {
    POSTGRESQL("bigint"),
    /** MariaDB and MySQL. */
    MARIADB("signed"),
    ORACLE("number(19)"),
    SQLSERVER("bigint"),
    H2("bigint"),
    /** The cluster itself. */
    NEXTVAL("bigint"),
    /** Any other database, which is assumed to follow the SQL standard. */
    OTHER("bigint");

    private final String castType;

    Vendor(String castType) {
        this.castType = castType;
    }

    /** Returns the vendor of a URL from the subprotocol after {@code jdbc:}. */
    public static Vendor of(String realUrl) {
        int start = "jdbc:".length();
        int colon = realUrl.indexOf(':', start);
        String name = realUrl.substring(start, colon < 0 ? realUrl.length() : colon);
        return switch (name.toLowerCase(Locale.ROOT)) {
            case "postgresql", "pgsql", "edb", "cockroachdb", "yugabytedb", "redshift" ->
                    POSTGRESQL;
            case "mariadb", "mysql" -> MARIADB;
            case "oracle" -> ORACLE;
            case "sqlserver", "jtds" -> SQLSERVER;
            case "h2" -> H2;
            default -> OTHER;
        };
    }

    /** Returns the vendor of a database from the product name in its JDBC metadata. */
    public static Vendor ofProduct(String name) {
        return switch (name) {
            case "PostgreSQL" -> POSTGRESQL;
            case "MariaDB", "MySQL" -> MARIADB;
            case "Oracle" -> ORACLE;
            case "Microsoft SQL Server" -> SQLSERVER;
            case "H2" -> H2;
            default -> OTHER;
        };
    }

    /** A type for CAST that holds every number of a sequence. */
    public String castType() {
        return castType;
    }

    boolean hasBackslashes() {
        return this == MARIADB;
    }

    /** {@code E'it\'s'}. */
    boolean hasEscapeTexts() {
        return this == POSTGRESQL || this == NEXTVAL;
    }

    /** {@code $$ … $$}. */
    boolean hasDollarQuotes() {
        return this == POSTGRESQL || this == H2 || this == NEXTVAL;
    }

    /** {@code $tag$ … $tag$}. */
    boolean hasDollarTags() {
        return this == POSTGRESQL || this == NEXTVAL;
    }

    /** {@code q'[ … ]'}. */
    boolean hasQuoteTexts() {
        return this == ORACLE;
    }

    boolean hasBackticks() {
        return this == MARIADB || this == H2 || this == NEXTVAL || this == OTHER;
    }

    boolean hasBrackets() {
        return this == SQLSERVER;
    }

    boolean hasHashComments() {
        return this == MARIADB;
    }

    /** {@code /*!50003 …} is executed by servers of that version or later. */
    boolean hasCodeInComments() {
        return this == MARIADB;
    }

    /** {@code 4711_seq} is a name without quotes. */
    boolean hasNamesFromDigits() {
        return this == MARIADB;
    }

    /** {@code s.NEXTVAL} is a call; for the other vendors it is a column. */
    boolean hasPseudoColumns() {
        return this != POSTGRESQL && this != SQLSERVER;
    }

    /** {@code nextval} takes a string, which any expression may compute. */
    boolean namesSequencesInTexts() {
        return this == POSTGRESQL || this == H2 || this == OTHER;
    }

    boolean hasNestedComments() {
        return this == POSTGRESQL || this == SQLSERVER || this == H2 || this == NEXTVAL;
    }

    /** A select list or VALUES row may contain a set-returning function. */
    boolean hasSetReturningFunctions() {
        return this == POSTGRESQL || this == OTHER;
    }

    /** Returns whether the driver supports {@code releaseSavepoint}. */
    public boolean releasesSavepoints() {
        return this != ORACLE && this != SQLSERVER;
    }

    /** The driver reads {@code ??} as a literal question mark in an operator. */
    boolean hasEscapedQuestionMarks() {
        return this == POSTGRESQL;
    }

    /** The driver reads {@code :name} as a bind parameter. */
    boolean hasColonParameters() {
        return this == ORACLE;
    }

    /** The driver reads {@code ?2} as the second bind parameter. */
    boolean hasNumberedParameters() {
        return this == H2;
    }

    /** All NEXT VALUE FOR s and s.NEXTVAL in one row share a value, as in the SQL standard. */
    boolean drawsOncePerRow() {
        return this != POSTGRESQL && this != MARIADB;
    }

    /** Folds an identifier's case for the cluster, which follows PostgreSQL's rules. */
    public String fold(String identifier, boolean quoted) {
        return switch (this) {
            case POSTGRESQL, NEXTVAL -> quoted ? identifier : lower(identifier);
            case MARIADB, SQLSERVER -> lower(identifier);
            case ORACLE, H2, OTHER ->
                    quoted && !identifier.equals(identifier.toUpperCase(Locale.ROOT))
                            ? identifier
                            : lower(identifier);
        };
    }

    /** Converts a name from the cluster to the case that this database's catalog uses. */
    public String stored(String name) {
        return switch (this) {
            case ORACLE, H2, OTHER ->
                    name.equals(lower(name)) ? name.toUpperCase(Locale.ROOT) : name;
            case POSTGRESQL, NEXTVAL, MARIADB, SQLSERVER -> name;
        };
    }

    private static String lower(String text) {
        return text.toLowerCase(Locale.ROOT);
    }
}
