package io.nextval.server.query.run;

import io.nextval.jdbc.functions.time.SessionClock;
import io.nextval.server.query.value.Budget;

import org.apache.calcite.rel.core.CorrelationId;
import org.jspecify.annotations.Nullable;

import java.time.Instant;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** One run of a plan, with its parameters, fetched data and budget. Not thread-safe. */
public final class Execution {
    private final List<@Nullable Object> parameters;
    private final SessionInfo session;
    private final QueryData data;
    private final Budget budget;
    private final SessionClock clock;
    private final Map<CorrelationId, @Nullable Object[]> outerRows = new HashMap<>();
    private final IdentityHashMap<Object, Object> kept = new IdentityHashMap<>();

    public Execution(
            List<@Nullable Object> parameters,
            SessionInfo session,
            QueryData data,
            Budget budget,
            Instant now) {
        this.parameters = parameters;
        this.session = session;
        this.data = data;
        this.budget = budget;
        this.clock = new SessionClock(session.zone(), now);
    }

    public @Nullable Object parameter(int index) {
        return parameters.get(index);
    }

    public int parameterCount() {
        return parameters.size();
    }

    public SessionInfo session() {
        return session;
    }

    public QueryData data() {
        return data;
    }

    public Budget budget() {
        return budget;
    }

    public SessionClock clock() {
        return clock;
    }

    /** Sets the row of an outer query that inner queries refer to. */
    public void bind(CorrelationId id, @Nullable Object[] row) {
        outerRows.put(id, row);
    }

    public @Nullable Object[] outerRow(CorrelationId id) {
        @Nullable Object[] row = outerRows.get(id);
        if (row == null) {
            throw new IllegalStateException("no row is bound to " + id);
        }
        return row;
    }

    /** Returns this run's state for a plan node, creating it at the first call. */
    @SuppressWarnings("unchecked")
    public <T> T once(Object node, Supplier<T> maker) {
        Object known = kept.get(node);
        if (known == null) {
            known = maker.get();
            kept.put(node, known);
        }
        return (T) known;
    }
}
