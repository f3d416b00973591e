package io.nextval.sql.error;

/**
 * The SQLSTATEs of the parser and the server. They are PostgreSQL's, except 07001, 0AX00 and those
 * with NV in them. A released code never changes its meaning.
 */
public final class SqlState {
    public static final String SUCCESSFUL_COMPLETION = "00000";
    public static final String WARNING = "01000";
    public static final String PRIVILEGE_NOT_REVOKED = "01006";
    public static final String PRIVILEGE_NOT_GRANTED = "01007";
    public static final String BLOCKS_KEPT = "01NV1";
    public static final String MAY_BE_OLD = "01NV2";
    public static final String VOID_KEY = "01NV3";
    public static final String RECORDS_FORGOTTEN = "01NV4";

    /** A new counter began after the margin of a restore. */
    public static final String COUNTER_SKIPPED = "01NV5";

    /** A known idempotency key has a number of another period than the call's date. */
    public static final String OTHER_PERIOD = "01NV6";

    public static final String WRONG_PARAMETER_COUNT = "07001";
    public static final String UNABLE_TO_CONNECT = "08001";
    public static final String CONNECTION_FAILURE = "08006";
    public static final String OUTCOME_UNKNOWN = "08007";
    public static final String PROTOCOL_VIOLATION = "08P01";
    public static final String POSTGRES_FEATURE_NOT_SUPPORTED = "0A000";

    /** Not 0A000, for which connection pools discard the connection. */
    public static final String FEATURE_NOT_SUPPORTED = "0AX00";

    public static final String INVALID_GRANT = "0LP01";
    public static final String CARDINALITY_VIOLATION = "21000";
    public static final String NUMBER_OUT_OF_RANGE = "22003";
    public static final String NULL_VALUE_NOT_ALLOWED = "22004";
    public static final String INVALID_DATETIME_FORMAT = "22007";
    public static final String DATETIME_FIELD_OVERFLOW = "22008";
    public static final String INVALID_TIME_ZONE_DISPLACEMENT = "22009";
    public static final String SEQUENCE_EXHAUSTED = "2200H";
    public static final String SUBSTRING_ERROR = "22011";
    public static final String DIVISION_BY_ZERO = "22012";
    public static final String INTERVAL_FIELD_OVERFLOW = "22015";
    public static final String INVALID_ESCAPE_CHARACTER = "22019";
    public static final String INVALID_REGULAR_EXPRESSION = "2201B";
    public static final String INVALID_ARGUMENT_FOR_POWER = "2201F";
    public static final String INVALID_LIMIT = "2201W";
    public static final String INVALID_OFFSET = "2201X";
    public static final String INVALID_CHARACTER = "22021";
    public static final String INVALID_PARAMETER_VALUE = "22023";

    /** An optimizer would take the same ids from a sequence as another. */
    public static final String EXCLUSION_VIOLATION = "23P01";

    public static final String INVALID_ESCAPE = "22025";
    public static final String INVALID_TEXT = "22P02";
    public static final String INVALID_BINARY = "22P03";
    public static final String UNIQUE_VIOLATION = "23505";
    public static final String IN_FAILED_TRANSACTION = "25P02";
    public static final String UNDEFINED_PREPARED_STATEMENT = "26000";
    public static final String INVALID_AUTHORIZATION = "28000";
    public static final String INVALID_PASSWORD = "28P01";
    public static final String DEPENDENT_OBJECTS_EXIST = "2BP01";
    public static final String UNDEFINED_PORTAL = "34000";
    public static final String UNDEFINED_SCHEMA = "3F000";
    public static final String INSUFFICIENT_PRIVILEGE = "42501";
    public static final String SYNTAX_ERROR = "42601";
    public static final String INVALID_NAME = "42602";
    public static final String NAME_TOO_LONG = "42622";
    public static final String AMBIGUOUS_COLUMN = "42702";
    public static final String UNDEFINED_COLUMN = "42703";
    public static final String UNDEFINED_OBJECT = "42704";
    public static final String DUPLICATE_OBJECT = "42710";
    public static final String DUPLICATE_ALIAS = "42712";
    public static final String GROUPING_ERROR = "42803";
    public static final String DATATYPE_MISMATCH = "42804";
    public static final String WRONG_OBJECT_TYPE = "42809";
    public static final String CANNOT_CAST = "42846";
    public static final String UNDEFINED_FUNCTION = "42883";
    public static final String RESERVED_NAME = "42939";
    public static final String UNDEFINED_TABLE = "42P01";
    public static final String UNDEFINED_PARAMETER = "42P02";
    public static final String DUPLICATE_PORTAL = "42P03";
    public static final String DUPLICATE_PREPARED_STATEMENT = "42P05";
    public static final String DUPLICATE_SCHEMA = "42P06";
    public static final String DUPLICATE_TABLE = "42P07";
    public static final String AMBIGUOUS_ALIAS = "42P09";
    public static final String INVALID_COLUMN_REFERENCE = "42P10";
    public static final String INDETERMINATE_DATATYPE = "42P18";
    public static final String INSUFFICIENT_RESOURCES = "53000";
    public static final String OUT_OF_MEMORY = "53200";
    public static final String TOO_MANY_CONNECTIONS = "53300";
    public static final String PROGRAM_LIMIT = "54000";
    public static final String TOO_COMPLEX = "54001";
    public static final String TOO_MANY_COLUMNS = "54011";
    public static final String OBJECT_NOT_IN_PREREQUISITE_STATE = "55000";
    public static final String OBJECT_IN_USE = "55006";
    public static final String READ_ONLY_PARAMETER = "55P02";
    public static final String QUERY_CANCELED = "57014";
    public static final String ADMIN_SHUTDOWN = "57P01";
    public static final String CANNOT_CONNECT_NOW = "57P03";
    public static final String NO_ANSWER = "NV001";
    public static final String REQUEST_ALREADY_ACKNOWLEDGED = "NV003";
    public static final String WRONG_DATA_DIRECTORY = "NV004";
    public static final String WRONG_KIND_OF_GROUP = "NV005";
    public static final String TASK_CONFLICT = "NV006";
    public static final String UPGRADE_INCOMPLETE = "NV007";
    public static final String INTERNAL_ERROR = "XX000";

    private SqlState() {}
}
