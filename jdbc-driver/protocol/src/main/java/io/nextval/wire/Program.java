package io.nextval.wire;

import io.nextval.wire.program.ColumnSource;
import io.nextval.wire.program.NameArgument;
import io.nextval.wire.program.ProgramColumn;
import io.nextval.wire.program.ProgramKind;
import io.nextval.wire.program.RowSource;
import io.nextval.wire.program.SessionAction;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;

/**
 * What a SQL text means, with all that is needed to run it as its kind says. {@code tag} names the
 * statement, as {@code SELECT} or {@code CREATE SEQUENCE}. {@code slot} is the owner of a COMMAND,
 * {@link #CATALOG_SLOT} for the catalog group. A QUERY with a sequence gives the number of a key:
 * every node knows where to send it, but only the leader of {@code slot} answers.
 *
 * <p>If {@code nameParameters} (1-based) is not empty, only it, the tag and the parameter types are
 * given: the client sends the text again with a {@link NameArgument} for each of them. A number
 * above the parameter count stands for a computed name, see {@link #computedName}. A COMMAND lists
 * in {@code sequences} those that it drops, so that the session forgets them.
 */
public record Program(
        ProgramKind kind,
        String tag,
        int slot,
        List<String> parameterTypes,
        List<Integer> nameParameters,
        List<ProgramColumn> columns,
        List<SequenceRef> sequences,
        RowSource rows,
        List<SessionAction> actions,
        List<Notice> notices)
        implements Frame {
    /** The slot of a command that the catalog group runs. */
    public static final int CATALOG_SLOT = -1;

    public Program {
        parameterTypes = List.copyOf(parameterTypes);
        nameParameters = List.copyOf(nameParameters);
        columns = List.copyOf(columns);
        sequences = List.copyOf(sequences);
        actions = List.copyOf(actions);
        notices = List.copyOf(notices);
    }

    /** The expression of the name with this number; null if it is a parameter. */
    public @Nullable ColumnSource computedName(int nameParameter) {
        int input = nameParameter - parameterTypes.size() - 1;
        return input < 0 ? null : rows.inputs().get(input);
    }

    /** Returns whether the client computes a sequence name before it compiles the text again. */
    public boolean computesNames() {
        return !nameParameters.isEmpty() && !rows.inputs().isEmpty();
    }

    /** The same program with further notices. */
    public Program with(List<Notice> others) {
        if (others.isEmpty()) {
            return this;
        }
        List<Notice> all = new ArrayList<>(notices);
        all.addAll(others);
        return new Program(
                kind,
                tag,
                slot,
                parameterTypes,
                nameParameters,
                columns,
                sequences,
                rows,
                actions,
                all);
    }

    /** The same program for a caller that binds nothing, because the client has the values. */
    public Program withoutParameters() {
        return new Program(
                kind,
                tag,
                slot,
                List.of(),
                nameParameters,
                columns,
                sequences,
                rows,
                actions,
                notices);
    }

    @Override
    public int type() {
        return FrameType.PROGRAM;
    }
}
