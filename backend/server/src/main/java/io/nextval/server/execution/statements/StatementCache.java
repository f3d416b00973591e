package io.nextval.server.execution.statements;

import io.nextval.server.config.HeapPlan;
import io.nextval.server.config.SqlCache;
import io.nextval.server.execution.statements.ddl.UserStatements;
import io.nextval.sql.Parser;
import io.nextval.sql.Reading;
import io.nextval.sql.error.SqlException;
import io.nextval.sql.statement.Explain;
import io.nextval.sql.statement.Statement;

import org.jspecify.annotations.Nullable;

import java.util.concurrent.atomic.LongAdder;

/**
 * The statements parsed last, by their text; those about users are not kept, since they may hold a
 * password. Thread-safe.
 */
final class StatementCache {
    private static final int TEXTS_MAX = 1_024;
    private static final int CACHED_CHARS_MAX = 4_096;

    private final SqlCache<String, Reading> byText =
            new SqlCache<>(TEXTS_MAX, HeapPlan.OF_JVM, String::length);

    private final LongAdder parses = new LongAdder();

    /** How often a text was not found and so was parsed. */
    long parses() {
        return parses.sum();
    }

    /** The text's meaning if it was parsed before. */
    @Nullable Reading known(String sql) {
        return byText.get(sql);
    }

    Reading parse(String sql) throws SqlException {
        Reading known = byText.get(sql);
        if (known != null) {
            return known;
        }
        parses.increment();
        Reading parsed = Parser.read(sql);
        if (sql.length() <= CACHED_CHARS_MAX && !mayHoldPassword(parsed.statement())) {
            byText.put(sql, parsed);
        }
        return parsed;
    }

    private static boolean mayHoldPassword(Statement statement) {
        return statement instanceof Explain explain
                ? mayHoldPassword(explain.statement())
                : UserStatements.takes(statement);
    }
}
