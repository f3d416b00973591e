package io.nextval.server.query.view;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** The system views, each with its schema, its columns and the data that it needs. */
public enum CatalogView {
    SCHEMATA(
            "information_schema",
            Fill.CATALOG,
            "catalog_name text, schema_name text, schema_owner text,"
                    + " default_character_set_catalog text, default_character_set_schema text,"
                    + " default_character_set_name text, sql_path text"),
    SEQUENCES(
            "information_schema",
            Fill.SEQUENCES,
            "sequence_catalog text, sequence_schema text, sequence_name text, data_type text,"
                    + " numeric_precision int4, numeric_precision_radix int4, numeric_scale int4,"
                    + " start_value text, minimum_value text, maximum_value text, increment text,"
                    + " cycle_option text"),
    TABLES(
            "information_schema",
            Fill.SEQUENCES,
            "table_catalog text, table_schema text, table_name text, table_type text,"
                    + " self_referencing_column_name text, reference_generation text,"
                    + " user_defined_type_catalog text, user_defined_type_schema text,"
                    + " user_defined_type_name text, is_insertable_into text, is_typed text,"
                    + " commit_action text"),
    COLUMNS(
            "information_schema",
            Fill.SEQUENCES,
            "table_catalog text, table_schema text, table_name text, column_name text,"
                    + " ordinal_position int4, column_default text, is_nullable text,"
                    + " data_type text, character_maximum_length int4,"
                    + " character_octet_length int4, numeric_precision int4,"
                    + " numeric_precision_radix int4, numeric_scale int4,"
                    + " datetime_precision int4, udt_catalog text, udt_schema text,"
                    + " udt_name text, is_identity text, is_generated text, is_updatable text"),
    USAGE_PRIVILEGES(
            "information_schema",
            Fill.ALL,
            "grantor text, grantee text, object_catalog text, object_schema text,"
                    + " object_name text, object_type text, privilege_type text,"
                    + " is_grantable text"),
    PG_ROLES(
            "pg_catalog",
            Fill.CATALOG,
            "rolname text, rolsuper bool, rolinherit bool, rolcreaterole bool,"
                    + " rolcreatedb bool, rolcanlogin bool, rolreplication bool,"
                    + " rolconnlimit int4, rolpassword text, rolvaliduntil timestamptz,"
                    + " rolbypassrls bool, rolconfig text, oid int8"),
    PG_USER(
            "pg_catalog",
            Fill.CATALOG,
            "usename text, usesysid int8, usecreatedb bool, usesuper bool, userepl bool,"
                    + " usebypassrls bool, passwd text, valuntil timestamptz, useconfig text"),
    PG_SEQUENCES(
            "pg_catalog",
            Fill.ALL,
            "schemaname text, sequencename text, sequenceowner text, data_type text,"
                    + " start_value int8, min_value int8, max_value int8, increment_by int8,"
                    + " cycle bool, cache_size int8, last_value int8"),
    PG_CLASS("pg_catalog", Fill.ALL, PgColumns.CLASS),
    PG_NAMESPACE("pg_catalog", Fill.CATALOG, PgColumns.NAMESPACE),
    PG_SEQUENCE("pg_catalog", Fill.SEQUENCES, PgColumns.SEQUENCE),
    PG_ATTRIBUTE("pg_catalog", Fill.SEQUENCES, PgColumns.ATTRIBUTE),
    PG_DESCRIPTION("pg_catalog", Fill.SEQUENCES, PgColumns.DESCRIPTION),
    PG_TYPE("pg_catalog", Fill.HINTS, PgColumns.TYPE),
    PG_DATABASE("pg_catalog", Fill.HINTS, PgColumns.DATABASE),
    PG_SETTINGS("pg_catalog", Fill.HINTS, PgColumns.SETTINGS),
    PG_AM("pg_catalog", Fill.HINTS, PgColumns.AM),
    PG_ATTRDEF("pg_catalog", Fill.HINTS, PgColumns.ATTRDEF),
    PG_AUTH_MEMBERS("pg_catalog", Fill.CATALOG, PgColumns.AUTH_MEMBERS),
    PG_CONSTRAINT("pg_catalog", Fill.HINTS, PgColumns.CONSTRAINT),
    PG_DEPEND("pg_catalog", Fill.HINTS, PgColumns.DEPEND),
    PG_ENUM("pg_catalog", Fill.HINTS, PgColumns.ENUM),
    PG_INDEX("pg_catalog", Fill.HINTS, PgColumns.INDEX),
    PG_INDEXES("pg_catalog", Fill.HINTS, PgColumns.INDEXES),
    PG_INHERITS("pg_catalog", Fill.HINTS, PgColumns.INHERITS),
    PG_PROC("pg_catalog", Fill.HINTS, PgColumns.PROC),
    PG_SHDESCRIPTION("pg_catalog", Fill.HINTS, PgColumns.SHDESCRIPTION),
    PG_TABLES("pg_catalog", Fill.HINTS, PgColumns.TABLES),
    PG_TABLESPACE("pg_catalog", Fill.HINTS, PgColumns.TABLESPACE),
    PG_TRIGGER("pg_catalog", Fill.HINTS, PgColumns.TRIGGER),
    CHECK_CONSTRAINTS("information_schema", Fill.HINTS, PgColumns.CHECK_CONSTRAINTS),
    KEY_COLUMN_USAGE("information_schema", Fill.HINTS, PgColumns.KEY_COLUMN_USAGE),
    REFERENTIAL_CONSTRAINTS("information_schema", Fill.HINTS, PgColumns.REFERENTIAL_CONSTRAINTS),
    ROUTINES("information_schema", Fill.HINTS, PgColumns.ROUTINES),
    TABLE_CONSTRAINTS("information_schema", Fill.HINTS, PgColumns.TABLE_CONSTRAINTS),
    VIEWS("information_schema", Fill.HINTS, PgColumns.VIEWS),
    NEXTVAL_SEQUENCES(
            "nextval",
            Fill.SEQUENCES,
            "schema text, name text, strictness text, cache int8, last_value int8,"
                    + " percent_used numeric, epoch int8, slot int4, group_id int4, leader text,"
                    + " data_type text, start_value int8, increment int8, min_value int8,"
                    + " max_value int8, cycle bool, comment text, numbers_left numeric,"
                    + " drawn_last_hour int8, drawn_last_day int8, seconds_left_by_hour_rate int8,"
                    + " seconds_left_by_day_rate int8, ends_in text, keep_keys text,"
                    + " with_series bool, per text, starting_month int4, time_zone text,"
                    + " format text, closed_before date, new_counters_skip int8, counters int8,"
                    + " status text, starting_day int4, format_changes text, dates_in_order bool,"
                    + " protected bool, summarize_after text"),
    NUMBERS(
            "nextval",
            Fill.NUMBERS,
            "sequence_schema text, sequence_name text, number int8, state text, key text,"
                    + " drawn_by text, drawn_at timestamptz, ended_by text, ended_at timestamptz,"
                    + " reason text, last_number int8, count int8, series text,"
                    + " period_start date, on_date date, code text, first_date date, last_date date,"
                    + " date_digest text, key_digest text, last_key text"),
    SEQUENCE_USAGE(
            "nextval",
            Fill.SEQUENCES,
            "schema text, name text, keys int8, keys_quota text, accounts int8, accounts_quota text,"
                    + " forgotten_up_to int8, counters int8, counters_quota text"),
    GRANTS(
            "nextval",
            Fill.ALL,
            "object_type text, schema text, name text, grantee text, privilege text"),
    NODES(
            "nextval",
            Fill.HINTS,
            "id text, client_address text, raft_address text, http_address text,"
                    + " groups_led int4, role text, behind int8, zone text, leaving bool"),
    GROUPS(
            "nextval",
            Fill.HINTS,
            "group_id int4, kind text, leader text, members text, slots int4, planned_slots int4,"
                    + " state text, leader_zone text, added_because text"),
    ACTIVITY(
            "nextval",
            Fill.FIGURES,
            "node text, up bool, version text, numbers_per_second numeric,"
                    + " calls_per_second numeric, median_ms numeric, p99_ms numeric,"
                    + " connections int8, disk_free int8, disk_size int8,"
                    + " certificate_ends timestamptz, round_trip_ms numeric"),
    ACTIVITY_HISTORY(
            "nextval",
            Fill.FIGURES,
            "seconds_ago int4, numbers int8, calls int8, median_ms numeric, p99_ms numeric"),
    EVENTS("nextval", Fill.FIGURES, "happened timestamptz, event text, user_name text"),
    MEMBERS(
            "nextval",
            Fill.FIGURES,
            "group_id int4, node text, role text, behind int8, behind_seconds int8,"
                    + " numbers_per_second numeric"),
    PROBLEMS("nextval", Fill.FIGURES, "kind text, subject text, problem text, advice text"),
    SETTINGS("nextval", Fill.HINTS, "name text, value text, default_value text, description text"),
    DUMP_CATALOG(
            "nextval",
            Fill.CATALOG,
            "kind text, name text, create_statement text, more_statements text"),
    DUMP_SEQUENCES(
            "nextval",
            Fill.ALL,
            "schema text, name text, create_statement text, more_statements text,"
                    + " last_value int8, is_called bool, has_keys bool, damaged bool,"
                    + " drawn_last_hour int8, drawn_last_day int8, id int8"),
    PG_RANGE("pg_catalog", Fill.HINTS, PgColumns.RANGE),
    PG_POLICY("pg_catalog", Fill.HINTS, PgColumns.POLICY),
    SERIES(
            "nextval",
            Fill.NUMBERS,
            "sequence_schema text, sequence_name text, series text, period_start date,"
                    + " period_end date, last_value int8, is_called bool, accounts int8,"
                    + " settled int8, forgotten_up_to int8, latest_date date"),
    MOVES(
            "nextval",
            Fill.CATALOG,
            "move int8, first_slot int4, last_slot int4, from_group int4, to_group int4,"
                    + " state text, sequences int8, decided_at timestamptz, reason text"),
    PLACEMENT(
            "nextval",
            Fill.CATALOG,
            "wanted_groups int4, groups_fixed bool, leader_zone text, committed_transfers int8,"
                    + " finished_transfers int8"),
    ACTIONS(
            "nextval",
            Fill.FIGURES,
            "group_id int4, node text, kind text, state text, action text, reason text,"
                    + " obstacle text"),
    CLIENTS(
            "nextval",
            Fill.FIGURES,
            "node text, protocol text, user_name text, application_name text, address text,"
                    + " connections int8, calls_per_second numeric");

    /** The data that must be fetched for a view. */
    public enum Fill {
        /** The sequences of the groups. */
        SEQUENCES,
        /** The sequences, and the users for their names. */
        ALL,
        /** The counters and accounts of sequences, and the users. */
        NUMBERS,
        /** The schemas, users and slot moves. */
        CATALOG,
        /** The status of all nodes that respond in time. */
        FIGURES,
        /** Nothing: this node's local view is enough. */
        HINTS;

        public boolean ofSequences() {
            return this == SEQUENCES || this == ALL;
        }

        public boolean ofCatalog() {
            return this == CATALOG || this == ALL || this == NUMBERS;
        }
    }

    /** Columns of a sequence that is read as a table. */
    static final List<ViewColumn> SEQUENCE_COLUMNS =
            parse("last_value int8, log_cnt int8, is_called bool");

    public static final List<String> SYSTEM_SCHEMAS =
            List.of("information_schema", "nextval", "pg_catalog");

    private final String schema;
    private final Fill fill;

    @SuppressWarnings("ImmutableEnumChecker") // an immutable copy
    private final List<ViewColumn> columns;

    CatalogView(String schema, Fill fill, String columns) {
        this.schema = schema;
        this.fill = fill;
        this.columns = parse(columns);
    }

    public String schema() {
        return schema;
    }

    public String viewName() {
        String name = name().toLowerCase(Locale.ROOT);
        return this == NEXTVAL_SEQUENCES ? "sequences" : name;
    }

    public Fill fill() {
        return fill;
    }

    public List<ViewColumn> columns() {
        return columns;
    }

    /** Returns a column's 0-based index. */
    public int column(String name) {
        int at = 0;
        while (!columns.get(at).name().equals(name)) {
            at++;
        }
        return at;
    }

    /** Returns the index of the sequence's schema column, or -1. The name column follows it. */
    public int sequenceColumn() {
        return switch (this) {
            case SEQUENCES -> 1;
            case PG_SEQUENCES, NEXTVAL_SEQUENCES, SEQUENCE_USAGE -> 0;
            default -> -1;
        };
    }

    /**
     * As {@link #sequenceColumn}, also for views with other rows beside those of sequences, and for
     * those with several rows of each.
     */
    public int namesColumn() {
        return switch (this) {
            case TABLES, COLUMNS -> 1;
            case DUMP_SEQUENCES, NUMBERS, SERIES -> 0;
            default -> sequenceColumn();
        };
    }

    /** Whether there is a row of every sequence, even if the user has no privilege on it. */
    public boolean showsAll() {
        return schema.equals("nextval") || this == PG_SEQUENCES;
    }

    public static @Nullable CatalogView find(String schema, String name) {
        for (CatalogView view : values()) {
            if (view.schema.equals(schema) && view.viewName().equals(name)) {
                return view;
            }
        }
        return null;
    }

    /** Returns the names of all views, each with its schema. */
    public static List<String> names() {
        List<String> names = new ArrayList<>();
        for (CatalogView view : values()) {
            names.add(view.schema + "." + view.viewName());
        }
        return names;
    }

    private static List<ViewColumn> parse(String text) {
        List<ViewColumn> columns = new ArrayList<>();
        for (String column : text.split(",", -1)) {
            String trimmed = column.trim();
            int space = trimmed.indexOf(' ');
            columns.add(new ViewColumn(trimmed.substring(0, space), trimmed.substring(space + 1)));
        }
        return List.copyOf(columns);
    }
}
