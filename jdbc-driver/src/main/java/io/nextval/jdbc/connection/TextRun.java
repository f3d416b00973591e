package io.nextval.jdbc.connection;

import io.nextval.client.calls.PreparedProgram;
import io.nextval.jdbc.values.Errors;
import io.nextval.routing.Statements;

import org.jspecify.annotations.Nullable;

import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;

/**
 * One execution of a text that is not just one statement: of several, or none. They are executed in
 * order, each as if it had been sent alone, before the caller sees the first result. There are no
 * transactions: if one fails, those before it hold. What can be known to be wrong from the text
 * alone is found out before anything is executed. Used once, by the statement's thread, between
 * {@link StatementBase#begin} and {@link StatementBase#end}.
 */
final class TextRun {
    /** The kinds of result that the caller accepts. */
    enum Wanted {
        ANYTHING,
        ROWS,
        COUNTS;

        /** Refuses a statement that gives something else. */
        void check(PreparedProgram program) throws SQLException {
            if (this == ROWS && !program.givesRows()) {
                throw Errors.noRows();
            }
            if (this == COUNTS && program.givesRows()) {
                throw Errors.unexpectedRows();
            }
        }
    }

    private static final String SYNTAX = "42601";

    private final StatementBase statement;
    private final Statements text;
    private final List<Statements.Part> parts;
    private final @Nullable Object[] values;
    private final Wanted wanted;
    private final @Nullable PreparedProgram[] programs;
    private final long startedNanos = System.nanoTime();
    private int at;
    private int executed;

    TextRun(StatementBase statement, Statements text, @Nullable Object[] values, Wanted wanted) {
        this.statement = statement;
        this.text = text;
        this.parts = text.parts();
        this.values = values;
        this.wanted = wanted;
        this.programs = new PreparedProgram[parts.size()];
    }

    /** True if the first result is rows. */
    boolean run() throws SQLException {
        statement.startOver();
        if (values.length < text.parameters()) {
            throw Errors.noParameter(values.length + 1);
        }
        OtherResults results = new OtherResults();
        boolean complete = false;
        statement.runsText(this);
        try {
            compile();
            checkWanted();
            execute(results);
            complete = true;
        } finally {
            statement.runsText(null);
            if (!complete) {
                results.closeAll();
            }
        }
        return statement.show(results);
    }

    /** Where in the text the statement begins that is looked at. */
    int start() {
        return parts.get(at).start();
    }

    /** How far the text has come, for errors; empty if nothing was executed. */
    String done() {
        return switch (executed) {
            case 0 -> "";
            case 1 -> "the statement before it was executed";
            default -> "the " + executed + " statements before it were executed";
        };
    }

    private void compile() throws SQLException {
        for (at = 0; at < parts.size(); at++) {
            statement.nextStep(startedNanos);
            try {
                programs[at] = statement.compiler().compile(parts.get(at).sql(), List.of());
            } catch (SQLException e) {
                if (at == 0 || !mayBeCured(String.valueOf(e.getSQLState()))) {
                    throw e;
                }
            }
        }
    }

    /** Whether earlier statements of the text could remove this missing-object or access error. */
    private static boolean mayBeCured(String state) {
        return (state.startsWith("42") && !state.equals(SYNTAX)) || state.startsWith("3F");
    }

    private void checkWanted() throws SQLException {
        if (wanted == Wanted.ROWS && parts.size() != 1) {
            PreparedProgram first = parts.isEmpty() ? null : programs[0];
            throw first != null && first.givesRows() ? Errors.severalResults() : Errors.noRows();
        }
        for (PreparedProgram program : programs) {
            if (program != null) {
                wanted.check(program);
            }
        }
    }

    private void execute(OtherResults results) throws SQLException {
        int parameter = 0;
        for (at = 0; at < parts.size(); at++) {
            int next = parameter + parts.get(at).parameters();
            statement.nextStep(startedNanos);
            try {
                execute(programs[at], Arrays.copyOfRange(values, parameter, next));
                results.add(statement.takeResult(at < parts.size() - 1));
            } catch (SQLException e) {
                throw Errors.within(e, done());
            }
            parameter = next;
            executed++;
        }
    }

    private void execute(@Nullable PreparedProgram compiled, @Nullable Object[] parameters)
            throws SQLException {
        PreparedProgram program = compiled;
        if (program == null || !statement.compiler().isCurrent(program)) {
            program = statement.compiler().compile(parts.get(at).sql(), List.of());
            wanted.check(program);
        }
        boolean unused =
                statement.runNext(statement.compiler().named(program, parameters), parameters);
    }
}
