package io.nextval.jdbc.rows;

import io.nextval.client.calls.PreparedProgram;
import io.nextval.jdbc.values.Casts;
import io.nextval.wire.program.ColumnSource;
import io.nextval.wire.program.ProgramColumn;
import io.nextval.wire.program.ResultColumn;

import org.jspecify.annotations.Nullable;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/**
 * The rows of the statements of a batch, one after the other. If their columns differ, there is one
 * column instead with the numbers that were drawn, row by row from left to right. It is of type
 * text if one of them is a formatted number.
 */
public final class KeyRows implements Rows {
    private static final List<ResultColumn> NUMBERS = List.of(new ResultColumn("nextval", "int8"));
    private static final List<ResultColumn> TEXTS = List.of(new ResultColumn("nextval", "text"));

    /**
     * @param numbers the rows that have the {@code drawn} columns
     */
    private record Part(PreparedProgram program, Rows rows, Rows numbers, List<Integer> drawn) {
        long width() {
            return drawn.size();
        }
    }

    private final List<Part> parts = new ArrayList<>();
    private boolean same = true;
    private List<ResultColumn> mixed = NUMBERS;
    private long rowCount;
    private long numberCount;
    private int at;
    private long before;

    /**
     * Adds the rows of a statement, which draws numbers. Must not be called after reading has
     * begun.
     */
    public void add(PreparedProgram program, Rows rows) {
        if (!parts.isEmpty() && !parts.get(0).program.columns().equals(program.columns())) {
            same = false;
        }
        boolean formatted =
                (program.isDrawnByServer() || program.isComputed())
                        && program.columns().size() == 1
                        && program.columns().get(0).typeName().equals("text");
        if (formatted) {
            mixed = TEXTS;
        }
        List<Integer> drawn = new ArrayList<>();
        Rows numbers =
                !formatted && rows instanceof ComputedRows computed ? computed.inputs() : rows;
        List<ProgramColumn> columns =
                !formatted && numbers instanceof GrantedRows
                        ? program.steps()
                        : program.program().columns();
        for (int i = 0; i < columns.size(); i++) {
            if (formatted
                    || program.isDrawnByServer()
                    || columns.get(i).source() instanceof ColumnSource.NextOf) {
                drawn.add(i);
            }
        }
        parts.add(new Part(program, rows, numbers, List.copyOf(drawn)));
        rowCount += rows.count();
        numberCount += numbers.count() * drawn.size();
    }

    public List<ResultColumn> columns() {
        return same && !parts.isEmpty() ? parts.get(0).program.columns() : mixed;
    }

    @Override
    public long count() {
        return same ? rowCount : numberCount;
    }

    @Override
    public @Nullable Object object(long row, int column) throws SQLException {
        if (row < before) {
            before = 0;
            at = 0;
        }
        while (row - before >= rows(parts.get(at))) {
            before += rows(parts.get(at));
            at++;
        }
        Part part = parts.get(at);
        long inPart = row - before;
        if (same) {
            return part.rows.object(inPart, column);
        }
        int drawn = part.drawn.get((int) (inPart % part.width()));
        Object number = part.numbers.object(inPart / part.width(), drawn);
        return Casts.to(number, mixed.get(0).typeName(), Evaluation.NO_ZONE);
    }

    private long rows(Part part) {
        return same ? part.rows.count() : part.numbers.count() * part.width();
    }
}
