package io.nextval.server.cli.console.prompt;

import java.util.List;
import java.util.Locale;
import java.util.Set;

/** The words that the console completes and colours. */
final class Keywords {
    static final List<String> ALL =
            List.of(
                    ("ACCOUNTS ADVANCE ALL ALTER AND AS ASC BEGIN BETWEEN BIGINT"
                                    + " BY CACHE CASCADE CLUSTER COMMENT COMMIT COUNT CREATE"
                                    + " CURRENT CURRENT_DATE CURRVAL CYCLE DATE_TRUNC DEFAULT DESC"
                                    + " DESCRIBE DISCARD DROP EXISTS EXPLAIN EXTRACT FOR FORGET"
                                    + " FROM GENERATE_SERIES GROUP HAVING IF IN INCREMENT INTEGER"
                                    + " INTERVAL IS JOIN KEEP KEYS LASTVAL LIKE LIMIT MAXVALUE"
                                    + " MINVALUE NEXT NEXTVAL NO NODE NOT NOW NULL NUMBER_FOR"
                                    + " OFFSET ON OR ORDER PREVIOUS QUOTA READ REMOVE REPLICAS"
                                    + " RESTART RESTRICT ROLLBACK SCHEMA SELECT SEQUENCE SEQUENCES"
                                    + " SESSION SET SETTLE SETTLED SETVAL SHOW SMALLINT START"
                                    + " TABLE TO_CHAR TRANSACTION UNLIMITED VALUE VALUES VOID"
                                    + " WHERE WITH WITHOUT ABORT ADD CALL END GRANT GRANTS HOST"
                                    + " ISOLATION LEVEL NOSUPERUSER ONLY OWNER PASSWORD RELEASE RESET"
                                    + " REVOKE SAVEPOINT SUPERUSER TIME TO UPDATE USAGE USE USER"
                                    + " WRITE ZONE BEFORE CLOSE COUNTERS DAY FORMAT MONTH NEW NEXTCODE"
                                    + " NUMBER_OF SECRET WEEK DATES"
                                    + " PEEKCODE PER PERIOD SERIES SKIP STARTING YEAR GROUPS LEADER RENAME")
                            .split(" ", -1));

    /** Function names, which are completed without a trailing space. */
    static final Set<String> FUNCTIONS =
            Set.of(
                    "ADVANCE",
                    "COUNT",
                    "CURRVAL",
                    "DATE_TRUNC",
                    "EXTRACT",
                    "FORGET",
                    "GENERATE_SERIES",
                    "LASTVAL",
                    "NEXTCODE",
                    "NEXTVAL",
                    "NOW",
                    "NUMBER_FOR",
                    "PEEKCODE",
                    "SETTLE",
                    "SETTLED",
                    "SETVAL",
                    "TO_CHAR",
                    "VOID");

    private static final Set<String> SET = Set.copyOf(ALL);

    private Keywords() {}

    static boolean contains(String word) {
        return SET.contains(word.toUpperCase(Locale.ROOT));
    }
}
