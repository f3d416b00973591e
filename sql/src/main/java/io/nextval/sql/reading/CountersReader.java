package io.nextval.sql.reading;

import io.nextval.sql.error.Errors;
import io.nextval.sql.error.SqlException;
import io.nextval.sql.error.SqlState;
import io.nextval.sql.model.Days;
import io.nextval.sql.model.Numbering;
import io.nextval.sql.model.QualifiedName;
import io.nextval.sql.reading.term.Numbers;
import io.nextval.sql.statement.AdvanceCounters;
import io.nextval.sql.statement.AlterCounters;
import io.nextval.sql.statement.Statement;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;

/** Reads the forms of ALTER SEQUENCE that concern its counters, after the sequence's name. */
final class CountersReader {
    private static final String FORM =
            "write each counter as ('series', '2026-04-01', last value), with NULL for a series or date that the sequence does not have";

    private final Tokens tokens;

    CountersReader(Tokens tokens) {
        this.tokens = tokens;
    }

    /** Returns the statement, or null if none of these forms is next. */
    @Nullable Statement read(QualifiedName name, boolean ifExists) throws SqlException {
        int position = tokens.position();
        Statement statement;
        if (tokens.accept("CLOSE")) {
            tokens.expect("BEFORE");
            statement =
                    new AlterCounters(
                            name, AlterCounters.Setting.CLOSE_BEFORE, date("CLOSE BEFORE"));
        } else if (tokens.accept("NEW")) {
            tokens.expect("COUNTERS");
            tokens.expect("SKIP");
            statement = new AlterCounters(name, AlterCounters.Setting.NEW_COUNTERS_SKIP, skip());
        } else if (tokens.accept("QUOTA", "COUNTERS")) {
            statement =
                    new AlterCounters(
                            name, AlterCounters.Setting.QUOTA, DefinitionReader.limit(tokens));
        } else if (tokens.accept("ADVANCE")) {
            tokens.expect("COUNTERS");
            statement = new AdvanceCounters(name, positions());
        } else {
            return null;
        }
        tokens.expectEnd();
        if (ifExists) {
            throw Errors.notSupported("IF EXISTS in a statement about counters", position);
        }
        return statement;
    }

    private long skip() throws SqlException {
        int position = tokens.position();
        long count = tokens.bigint();
        if (count < 0) {
            throw Errors.error(
                    SqlState.INVALID_PARAMETER_VALUE,
                    "NEW COUNTERS SKIP cannot be negative",
                    "write 0 to skip nothing",
                    position);
        }
        return count;
    }

    private List<AdvanceCounters.Position> positions() throws SqlException {
        List<AdvanceCounters.Position> positions = new ArrayList<>();
        do {
            if (positions.size() == AdvanceCounters.POSITIONS_MAX) {
                throw Errors.error(
                        SqlState.PROGRAM_LIMIT,
                        "the statement names more than "
                                + AdvanceCounters.POSITIONS_MAX
                                + " counters",
                        "split it into several statements",
                        tokens.position());
            }
            positions.add(position());
        } while (tokens.acceptSymbol(','));
        return positions;
    }

    private AdvanceCounters.Position position() throws SqlException {
        symbol('(');
        String series = tokens.accept("NULL") ? "" : series();
        symbol(',');
        if (tokens.number() != null) {
            throw tokens.unexpected(FORM);
        }
        int day = tokens.accept("NULL") ? Days.NONE : date("period");
        symbol(',');
        long value = tokens.bigint();
        boolean called = !tokens.acceptSymbol(',') || tokens.expect("TRUE", "FALSE").equals("TRUE");
        symbol(')');
        return new AdvanceCounters.Position(series, day, value, called);
    }

    private void symbol(char symbol) throws SqlException {
        if (!tokens.acceptSymbol(symbol)) {
            throw tokens.unexpected(FORM);
        }
    }

    private String series() throws SqlException {
        int position = tokens.position();
        String number = tokens.number();
        String series =
                number == null ? tokens.string() : Long.toString(Numbers.bigint(number, position));
        String problem = Numbering.problemOfSeries(series);
        if (problem != null) {
            throw Errors.error(SqlState.INVALID_PARAMETER_VALUE, problem, "", position);
        }
        return series;
    }

    private int date(String field) throws SqlException {
        tokens.accept("DATE");
        int position = tokens.position();
        return Days.parse(tokens.string(), field, position);
    }
}
