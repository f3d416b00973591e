package io.nextval.jdbc.rows;

import io.nextval.client.ClientException;
import io.nextval.client.Deadline;
import io.nextval.client.calls.Client;
import io.nextval.client.calls.GuardedChanges;
import io.nextval.client.calls.PreparedProgram;
import io.nextval.client.sequences.SequenceHandle;
import io.nextval.client.sequences.SequenceIdentity;
import io.nextval.client.sequences.SetOutcome;
import io.nextval.jdbc.functions.Calculator;
import io.nextval.jdbc.functions.time.SessionClock;
import io.nextval.jdbc.functions.value.ValueException;
import io.nextval.jdbc.values.Casts;
import io.nextval.jdbc.values.Conversions;
import io.nextval.jdbc.values.Errors;
import io.nextval.wire.Granted;
import io.nextval.wire.Notice;
import io.nextval.wire.Retry;
import io.nextval.wire.SequenceRef;
import io.nextval.wire.program.Bound;
import io.nextval.wire.program.ColumnSource;
import io.nextval.wire.program.ProgramColumn;
import io.nextval.wire.program.ResultColumn;
import io.nextval.wire.program.RowSource;

import org.jspecify.annotations.Nullable;

import java.sql.SQLException;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Objects;

/**
 * One execution of a ROWS program with its parameters, in its session. Used by the thread that
 * executes.
 */
public final class Evaluation {
    /** For casts that no time takes part in. */
    static final ZoneId NO_ZONE = ZoneOffset.UTC;

    private static final String NOW = "now";

    private final Client client;
    private final Session session;
    private final PreparedProgram program;
    private final @Nullable Object[] parameters;
    private final Progress progress = new Progress();
    private final List<Notice> notices = new ArrayList<>();

    /** For each sequence, whether this execution has shown that the name has the stored id. */
    private final boolean[] verified;

    private @Nullable Object now;
    private @Nullable Calculator calculator;
    private @Nullable Projection projection;

    public Evaluation(
            Client client,
            Session session,
            PreparedProgram program,
            @Nullable Object[] parameters) {
        this.client = client;
        this.session = session;
        this.program = program;
        this.parameters = parameters;
        this.verified = new boolean[program.sequences().size()];
    }

    public PreparedProgram program() {
        return program;
    }

    SessionNumbers numbers() {
        return session.numbers();
    }

    /** What was drawn and set for the rows that are being made. */
    Progress progress() {
        return progress;
    }

    /** Returns and clears the notices that servers sent for the latest rows. */
    public List<Notice> takeNotices() {
        if (notices.isEmpty()) {
            return List.of();
        }
        List<Notice> taken = List.copyOf(notices);
        notices.clear();
        return taken;
    }

    boolean usesReserve() {
        return session.usesReserve(client, program);
    }

    /** The next {@code count} values of a sequence, all or none. */
    Granted draw(int sequence, long count, Deadline deadline) throws ClientException {
        SequenceHandle from = handle(sequence);
        Granted granted;
        try {
            granted = session.draw(client, from, count, deadline);
        } catch (ClientException e) {
            throw progress.explain(e);
        }
        if (!granted.notices().isEmpty()) { // addAll would allocate an array even for none
            notices.addAll(granted.notices());
        }
        progress.drew(ref(sequence), count);
        return granted;
    }

    /** How many rows there are, but at most {@code maxRows} if that is not 0. */
    public long rowCount(long maxRows) throws SQLException {
        long count = rowCount();
        return maxRows > 0 ? Math.min(count, maxRows) : count;
    }

    /**
     * The next rows, one after the other.
     *
     * @param first the number of the first of them, from 0
     * @param grants for each sequence the values that these rows draw, null to ask for each
     */
    List<List<@Nullable Object>> rows(
            long first, long count, @Nullable Granted[] grants, Deadline deadline)
            throws SQLException, ClientException {
        List<List<@Nullable Object>> rows = new ArrayList<>();
        for (long i = 0; i < count; i++) {
            if (i > 0 && deadline.isOver()) {
                throw progress.explain(stopped(i, count));
            }
            try {
                rows.add(Collections.unmodifiableList(row(first + i, i, grants, deadline)));
            } catch (ValueException e) {
                throw progress.explain(Errors.failure(e));
            }
        }
        return rows;
    }

    static ClientException stopped(long done, long count) {
        String reached = "stopped after " + done + " of " + count + " rows";
        return new ClientException(ClientException.NO_ANSWER, Retry.UNKNOWN, reached);
    }

    private List<@Nullable Object> row(
            long number, long inGrants, @Nullable Granted[] grants, Deadline deadline)
            throws SQLException, ClientException {
        List<ProgramColumn> steps = program.steps();
        List<@Nullable Object> row = new ArrayList<>(steps.size());
        for (int i = 0; i < steps.size(); i++) {
            ColumnSource source = steps.get(i).source();
            Granted granted =
                    source instanceof ColumnSource.NextOf next ? grants[next.sequence()] : null;
            Object value;
            if (granted != null) {
                value = dealt(granted, inGrants, i, source);
            } else if (source instanceof ColumnSource.SetTo set) {
                value =
                        set(
                                set.sequence(),
                                argument(set.value(), row, number),
                                argument(set.called(), row, number),
                                deadline);
            } else {
                value = value(source, deadline);
            }
            row.add(cast(steps.get(i), value));
        }
        return program.isComputed() ? projection().row(row, number) : row;
    }

    /** An argument of setval, which may use the steps of the row before it. */
    private @Nullable Object argument(ColumnSource source, List<@Nullable Object> row, long number)
            throws SQLException {
        if (!program.isComputed()) {
            return constant(source);
        }
        Projection columns = projection();
        calculator().beginRow();
        return calculator().value(source, leaf -> known(columns.inRow(leaf, row, number)));
    }

    /** The sequence name that an expression without sequence functions gives; null for NULL. */
    public @Nullable String name(ColumnSource expression) throws SQLException {
        try {
            return (String) calculator().value(expression, this::known);
        } catch (ValueException e) {
            throw Errors.of(e);
        }
    }

    /** Replaces a parameter or a session value with a constant. */
    ColumnSource known(ColumnSource leaf) throws SQLException {
        return isConstant(leaf) ? new ColumnSource.Constant(constant(leaf)) : leaf;
    }

    Calculator calculator() throws SQLException {
        if (calculator == null) {
            calculator =
                    new Calculator(
                            new SessionClock(
                                    session.zone(), (Instant) Objects.requireNonNull(now())));
        }
        return calculator;
    }

    Projection projection() throws SQLException {
        if (projection == null) {
            Long from = bound(program.program().rows().from());
            projection = new Projection(this, from == null ? 0 : from);
        }
        return projection;
    }

    private long dealt(Granted granted, long row, int column, ColumnSource source) {
        int sequence = ((ColumnSource.NextOf) source).sequence();
        long value = granted.value(row * program.drawsPerRow(sequence) + program.rank(column));
        return drew(sequence, granted, value);
    }

    private long drew(int sequence, Granted granted, long value) {
        numbers().drew(ref(sequence), granted.sequenceId(), value);
        verified[sequence] = true;
        return value;
    }

    @Nullable Object cast(ProgramColumn column, @Nullable Object value) throws SQLException {
        return Casts.to(value, column.typeName(), session.zone());
    }

    /** The value of a source that no sequence takes part in. */
    @Nullable Object constant(ColumnSource source) throws SQLException {
        if (source instanceof ColumnSource.Constant constant) {
            return constant.value();
        }
        if (source instanceof ColumnSource.Argument argument) {
            return parameters[argument.parameter() - 1];
        }
        if (source instanceof ColumnSource.Session property) {
            return property.name().equals(NOW) ? now() : property(property.name());
        }
        throw Errors.unsupported("a column of " + source);
    }

    private long rowCount() throws SQLException {
        RowSource rows = program.program().rows();
        if (!rows.series()) {
            return 1;
        }
        Long from = bound(rows.from());
        Long to = bound(rows.to());
        if (from == null || to == null || to < from) {
            return 0;
        }
        long steps = to - from;
        if (steps < 0 || steps == Long.MAX_VALUE) {
            throw Errors.outOfRange(
                    "generate_series from "
                            + from
                            + " to "
                            + to
                            + " makes more than "
                            + Long.MAX_VALUE
                            + " rows");
        }
        return steps + 1;
    }

    private @Nullable Object value(ColumnSource source, Deadline deadline)
            throws SQLException, ClientException {
        if (source instanceof ColumnSource.NextOf next) {
            Granted granted = draw(next.sequence(), 1, deadline);
            return drew(next.sequence(), granted, granted.first());
        }
        if (source instanceof ColumnSource.CurrentOf current) {
            return current(current.sequence(), deadline);
        }

        if (source instanceof ColumnSource.Last) {
            Long last;
            try {
                last = numbers().last(client.identities(), deadline);
            } catch (ClientException e) {
                throw progress.explain(e);
            }
            if (last == null) {
                throw Errors.noLastValue();
            }
            return last;
        }
        return constant(source);
    }

    /**
     * Finds errors before anything is drawn or set, so that they cost no number: values that cannot
     * be cast, and sequences that do not exist.
     */
    void check(Deadline deadline) throws SQLException, ClientException {
        checkValues();
        checkSequences(deadline);
    }

    /** Refuses values that cannot be cast or computed; no server is asked. */
    public void checkValues() throws SQLException {
        if (program.isComputed()) {
            checkExpressions();
            return;
        }
        for (ProgramColumn column : program.program().columns()) {
            ColumnSource source = column.source();
            if (source instanceof ColumnSource.SetTo set) {
                Object unused = Casts.to(constant(set.value()), "int8", NO_ZONE);
                unused = Casts.to(constant(set.called()), "bool", NO_ZONE);
            } else if (isConstant(source)) {
                Object unused = cast(column, constant(source));
            }
        }
    }

    private void checkExpressions() throws SQLException {
        try {
            projection().checkRows(rowCount());
            for (ProgramColumn step : program.steps()) {
                if (step.source() instanceof ColumnSource.SetTo set) {
                    ColumnSource unused = calculator().fold(set.value(), this::known);
                    unused = calculator().fold(set.called(), this::known);
                }
            }
        } catch (ValueException e) {
            throw Errors.of(e);
        }
    }

    /**
     * Only a sequence that nothing is known of yet may be missing, unless it was dropped since, and
     * with one sequence the draw itself tells.
     */
    public void checkSequences(Deadline deadline) throws ClientException {
        int count = program.sequences().size();
        for (int i = 0; i < count && count > 1 && program.firstWrite() != null; i++) {
            if (!handle(i).isKnown() && numbers().current(ref(i)) == null) {
                askForAll(deadline);
                return;
            }
        }
    }

    /** An undefined CURRVAL is reported only after all sequences were found. */
    private void askForAll(Deadline deadline) throws ClientException {
        try {
            client.execute(program, Arrays.asList(parameters), session.zone(), deadline);
        } catch (ClientException e) {
            if (!e.sqlState().equals(Errors.NOT_YET)) {
                throw e;
            }
        }
    }

    private static boolean isConstant(ColumnSource source) {
        return source instanceof ColumnSource.Constant
                || source instanceof ColumnSource.Argument
                || source instanceof ColumnSource.Session;
    }

    /** Returns the labels and types. An untyped parameter has the type of its value. */
    public List<ResultColumn> columns() {
        List<ResultColumn> columns = new ArrayList<>(program.columns());
        for (int i = 0; i < columns.size(); i++) {
            ProgramColumn column = program.program().columns().get(i);
            if (column.typeName().equals(ProgramColumn.UNTYPED)
                    && column.source() instanceof ColumnSource.Argument argument) {
                String type = Casts.typeOf(parameters[argument.parameter() - 1]);
                columns.set(i, new ResultColumn(column.label(), type));
            }
        }
        return columns;
    }

    /** If the session has no number, asks a server, which knows the right error. */
    private Long current(int index, Deadline deadline) throws SQLException, ClientException {
        SequenceRef sequence = ref(index);
        Long current;
        try {
            current =
                    verified[index]
                            ? numbers().current(sequence)
                            : numbers().verified(sequence, client.identities(), deadline);
        } catch (ClientException e) {
            throw progress.explain(e);
        }
        if (current != null) {
            verified[index] = true;
            return current;
        }
        try {
            client.execute(program, Arrays.asList(parameters), session.zone(), deadline);
        } catch (ClientException e) {
            if (!e.sqlState().equals(Errors.NOT_YET)) {
                throw progress.explain(e);
            }
            Long found = numbers().found(sequence);
            if (found != null) {
                return found;
            }
        }
        throw Errors.noCurrentValue(sequence.name());
    }

    private @Nullable Object set(
            int index, @Nullable Object given, @Nullable Object flag, Deadline deadline)
            throws SQLException, ClientException {
        Object value = Casts.to(given, "int8", NO_ZONE);
        Object called = Casts.to(flag, "bool", NO_ZONE);
        if (!(value instanceof Long number) || !(called instanceof Boolean isCalled)) {
            return null;
        }
        SequenceHandle sequence = handle(index);
        GuardedChanges guard = session.guard();
        SetOutcome outcome;
        try {
            outcome =
                    guard == null
                            ? client.setValue(sequence, number, isCalled, deadline)
                            : guard.setValue(sequence, ref(index), number, isCalled, deadline);
        } catch (ClientException e) {
            throw progress.explain(e);
        } finally {
            client.changed(sequence.slot());
        }
        notices.addAll(outcome.warnings());
        progress.set(ref(index));
        if (isCalled) {
            rememberSet(index, outcome.sequenceId(), number, deadline);
        }
        return number;
    }

    /** Looks the id up if the response has none, as that of a wrapping URL. */
    private void rememberSet(int index, long reportedId, long number, Deadline deadline) {
        try {
            SequenceIdentity now =
                    reportedId == SequenceIdentity.UNKNOWN
                            ? client.identities().of(ref(index), deadline)
                            : null;
            numbers().set(ref(index), now == null ? reportedId : now.id(), number);
            verified[index] = true;
        } catch (ClientException e) {
            numbers().unlink(ref(index)); // setval has taken effect, so it must not fail
        }
    }

    private @Nullable Object now() throws SQLException {
        Object time = now;
        if (time == null) {
            time = property(NOW);
            now = time;
        }
        return time;
    }

    private @Nullable Object property(String name) throws SQLException {
        return session.property(name, client.serverVersion());
    }

    private @Nullable Long bound(Bound bound) throws SQLException {
        if (!bound.parameter()) {
            return bound.value();
        }
        Object value = parameters[(int) bound.value() - 1];
        if (value instanceof String) {
            value = Casts.to(value, "int8", NO_ZONE);
        }
        return value == null ? null : Conversions.toLong(value);
    }

    public SequenceHandle handle(int sequence) {
        return program.sequences().get(sequence);
    }

    public SequenceRef ref(int sequence) {
        return program.program().sequences().get(sequence);
    }
}
