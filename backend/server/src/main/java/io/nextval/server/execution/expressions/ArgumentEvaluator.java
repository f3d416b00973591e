package io.nextval.server.execution.expressions;

import io.nextval.jdbc.functions.Calculator;
import io.nextval.jdbc.functions.time.SessionClock;
import io.nextval.jdbc.functions.value.ValueException;
import io.nextval.server.cluster.clock.ClusterClock;
import io.nextval.server.endpoint.binary.ClientInfo;
import io.nextval.server.query.run.SessionInfo;
import io.nextval.sql.Parser;
import io.nextval.sql.error.Errors;
import io.nextval.sql.error.SqlException;
import io.nextval.sql.error.SqlState;
import io.nextval.sql.statement.Expression;
import io.nextval.sql.statement.SequenceReference;
import io.nextval.wire.Execute;
import io.nextval.wire.program.ColumnSource;

import org.jspecify.annotations.Nullable;

import java.time.Instant;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;

/**
 * Evaluates expressions without sequence functions for one request: with its parameters, in its
 * session's time zone, and at one instant of the time on which the nodes agree. For one thread at a
 * time.
 */
public final class ArgumentEvaluator {
    private static final String DATABASE = "nextval";

    private final Execute request;
    private final ClientInfo client;
    private final ClusterClock clock;
    private final int parameterCount;
    private final @Nullable RepeatedArgument repeated;
    private @Nullable Calculator calculator;
    private @Nullable Instant now;

    /**
     * @param parameterCount how many parameters the statement has
     */
    public ArgumentEvaluator(
            Execute request, ClientInfo client, ClusterClock clock, int parameterCount) {
        this(request, client, clock, parameterCount, null);
    }

    private ArgumentEvaluator(
            Execute request,
            ClientInfo client,
            ClusterClock clock,
            int parameterCount,
            @Nullable RepeatedArgument repeated) {
        this.repeated = repeated;
        this.request = request;
        this.client = client;
        this.clock = clock;
        this.parameterCount = parameterCount;
    }

    /** Returns an evaluator for the same request that fails with 0AX00 when it reads the clock. */
    public ArgumentEvaluator of(RepeatedArgument argument) {
        return new ArgumentEvaluator(request, client, clock, parameterCount, argument);
    }

    /**
     * Returns the value of an expression in its own type: null, a Long, BigDecimal, Double, String,
     * Boolean, LocalDate, LocalDateTime, Instant or IntervalValue.
     */
    public @Nullable Object value(Expression expression) throws SqlException {
        return value(typer().type(expression).source());
    }

    /** Returns the value of an expression, cast to a type. */
    public @Nullable Object value(Expression expression, String type) throws SqlException {
        return value(typer().cast(expression, type));
    }

    /** Returns the value of a function's argument; see {@link ExpressionTyper#argument}. */
    public @Nullable Object argument(Expression expression, String type, String what)
            throws SqlException {
        return value(typer().argument(expression, type, what));
    }

    /** Returns the sequence that a computed name stands for; throws 22004 for NULL. */
    public SequenceReference.Named name(SequenceReference.Computed computed) throws SqlException {
        if (value(computed.name(), "text") instanceof String name) {
            return new SequenceReference.Named(Parser.sequenceName(name));
        }
        throw Errors.error(
                SqlState.NULL_VALUE_NOT_ALLOWED,
                "the expression that names a sequence is null",
                "",
                0);
    }

    private ExpressionTyper typer() {
        return ExpressionTyper.ofArguments(new String[parameterCount]);
    }

    private @Nullable Object value(ColumnSource source) throws SqlException {
        try {
            return calculator().value(source, this::known);
        } catch (ValueException e) {
            throw failure(e);
        }
    }

    /** Replaces a parameter or a session value with a constant. */
    ColumnSource known(ColumnSource leaf) throws SqlException {
        if (leaf instanceof ColumnSource.Argument argument) {
            if (argument.parameter() > request.parameters().size()) {
                throw Errors.error(
                        SqlState.WRONG_PARAMETER_COUNT,
                        "no value for parameter " + argument.parameter(),
                        "",
                        0);
            }
            return new ColumnSource.Constant(request.parameters().get(argument.parameter() - 1));
        }
        return leaf instanceof ColumnSource.Session session
                ? new ColumnSource.Constant(sessionValue(session.name()))
                : leaf;
    }

    private Object sessionValue(String name) throws SqlException {
        return switch (name) {
            case "now" -> now(SessionInfo.zone(request.timeZone()));
            case "current_schema" -> request.schema();
            case "current_catalog", "current_database" -> DATABASE;
            case "current_user", "session_user", "user" ->
                    client.user().isEmpty() ? DATABASE : client.user();
            default -> throw Errors.notSupported(name + "() in this statement", 0);
        };
    }

    private Instant now(ZoneId zone) {
        if (repeated != null) {
            throw repeated.refusal();
        } else if (now == null) {
            Instant agreed = clock.agreedIn(zone);
            if (agreed == null) {
                throw new ValueException(SqlState.CANNOT_CONNECT_NOW, clock.doubt());
            }
            now = agreed.truncatedTo(ChronoUnit.MICROS);
        }
        return now;
    }

    Calculator calculator() throws SqlException {
        if (calculator == null) {
            ZoneId zone = SessionInfo.zone(request.timeZone());
            calculator = new Calculator(new SessionClock(zone, () -> now(zone)));
        }
        return calculator;
    }

    static SqlException failure(ValueException e) {
        return Errors.error(e.sqlState(), String.valueOf(e.getMessage()), e.hint(), 0);
    }
}
