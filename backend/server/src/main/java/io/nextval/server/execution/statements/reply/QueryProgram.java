package io.nextval.server.execution.statements.reply;

import io.nextval.sql.statement.Explain;
import io.nextval.sql.statement.Show;
import io.nextval.sql.statement.ShowCounters;
import io.nextval.sql.statement.ShowKeys;
import io.nextval.sql.statement.Statement;
import io.nextval.wire.Program;
import io.nextval.wire.program.ColumnSource;
import io.nextval.wire.program.ProgramColumn;
import io.nextval.wire.program.ProgramKind;
import io.nextval.wire.program.ResultColumn;
import io.nextval.wire.program.RowSource;

import java.util.ArrayList;
import java.util.List;

/** Makes the program of a statement whose rows the server computes. Stateless. */
public final class QueryProgram {
    private QueryProgram() {}

    /** The program of a query, built from the engine's description. */
    public static Program of(
            Statement statement, List<ResultColumn> columns, List<String> parameterTypes) {
        List<ProgramColumn> shown = new ArrayList<>(columns.size());
        for (ResultColumn column : columns) {
            shown.add(
                    new ProgramColumn(
                            column.label(), column.typeName(), new ColumnSource.Opaque()));
        }
        String tag =
                statement instanceof Show
                                || statement instanceof ShowKeys
                                || statement instanceof ShowCounters
                        ? "SHOW"
                        : statement instanceof Explain ? "EXPLAIN" : "SELECT";
        return new Program(
                ProgramKind.QUERY,
                tag,
                0,
                parameterTypes,
                List.of(),
                shown,
                List.of(),
                RowSource.SINGLE,
                List.of(),
                List.of());
    }
}
