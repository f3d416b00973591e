package io.nextval.jdbc.functions.value;

/** The error of a function or a cast, with its SQLSTATE. */
public class ValueException extends RuntimeException {
    public static final String FEATURE_NOT_SUPPORTED = "0AX00";
    public static final String NUMBER_OUT_OF_RANGE = "22003";
    public static final String NULL_VALUE_NOT_ALLOWED = "22004";
    public static final String INVALID_DATETIME_FORMAT = "22007";
    public static final String DATETIME_FIELD_OVERFLOW = "22008";
    public static final String INVALID_TIME_ZONE_DISPLACEMENT = "22009";
    public static final String SUBSTRING_ERROR = "22011";
    public static final String DIVISION_BY_ZERO = "22012";
    public static final String INTERVAL_FIELD_OVERFLOW = "22015";
    public static final String INVALID_ARGUMENT_FOR_POWER = "2201F";
    public static final String INVALID_PARAMETER_VALUE = "22023";
    public static final String INVALID_TEXT = "22P02";
    public static final String CANNOT_CAST = "42846";
    public static final String PROGRAM_LIMIT = "54000";

    private static final long serialVersionUID = 1;

    private final String sqlState;
    private final String hint;

    public ValueException(String sqlState, String message) {
        this(sqlState, message, "");
    }

    public ValueException(String sqlState, String message, String hint) {
        super(message, null, true, false);
        this.sqlState = sqlState;
        this.hint = hint;
    }

    /** Returns the error for a PostgreSQL feature that Nextval lacks. */
    public static ValueException notSupported(String what) {
        return new ValueException(FEATURE_NOT_SUPPORTED, what + " is not supported");
    }

    public final String sqlState() {
        return sqlState;
    }

    /** Returns what to do about the error, or empty. */
    public final String hint() {
        return hint;
    }
}
