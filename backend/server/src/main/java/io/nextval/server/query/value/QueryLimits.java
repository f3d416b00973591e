package io.nextval.server.query.value;

import io.nextval.server.config.HeapPlan;
import io.nextval.server.config.ServerLimits;

/**
 * The limits of the query engine. Those that clients can reach are defined in {@link ServerLimits}.
 */
public final class QueryLimits {
    /** Most rows of a result; more is 54000. */
    public static final int ROWS_MAX = ServerLimits.RESULT_ROWS.asInt();

    /** Most bytes of a result, roughly: it must fit into one frame; more is 54000. */
    public static final long RESULT_BYTES_MAX = ServerLimits.RESULT_BYTES.value();

    /** Most memory that the rows a query keeps may take, roughly; more is 54000. */
    public static final long HELD_BYTES_MAX = HeapPlan.OF_JVM.queryBytes();

    /** Maximum length of a regular expression, in UTF-16 units; more is 2201B. */
    public static final int REGEX_CHARS_MAX = 20_000;

    /**
     * Maximum length of a regular expression after translation; more is 2201B. RE2/J parses in
     * quadratic time and cannot be interrupted. A literal takes about 25 characters and a Unicode
     * class such as {@code \w} about 2,500, or twice that if case is ignored.
     */
    public static final int REGEX_TRANSLATED_CHARS_MAX = 100_000;

    /** Maximum estimated size of a compiled regular expression; more is 2201B. */
    public static final int REGEX_INSTRUCTIONS_MAX = 20_000;

    /** Longest time that a query may run over its rows; then it is 57014. */
    public static final long RUN_MILLIS_MAX = ServerLimits.QUERY_MILLIS.value();

    /** Most processor time that planning a query may take; then it is 54001. */
    public static final long PLAN_MILLIS_MAX = ServerLimits.PLAN_MILLIS.value();

    /**
     * Most items of ORDER BY times columns of SELECT, since each item is looked for in each column;
     * more is 54001.
     */
    public static final int SORTED_COLUMNS_MAX = 4_096;

    /** Most columns of all SELECTs of a query together; more is 54001. */
    public static final int SELECTED_COLUMNS_MAX = 10_000;

    /** Most columns of the tables of a join together; more is 54001. */
    static final int JOINED_COLUMNS_MAX = 4_096;

    /** Queries that are planned or run at the same time. */
    public static final int THREADS = 2;

    /** Longest time that describing a query waits for its plan; then it is 53000. */
    public static final long DESCRIBE_MILLIS_MAX = 20_000;

    /** Queries that wait for a thread; more are refused with 53000. */
    public static final int WAITING_MAX = ServerLimits.QUERIES_WAITING.asInt();

    /** Plans that are kept, by schema and text. */
    public static final int PLANS_MAX = 256;

    /** Longest text whose plan is kept. */
    public static final int PLAN_TEXT_CHARS_MAX = 8_192;

    /** Stack of the threads, since expressions and plans are walked by recursion. */
    public static final long STACK_BYTES = 16L << 20;

    private QueryLimits() {}
}
