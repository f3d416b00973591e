package io.nextval.hibernate.cluster;

import io.nextval.client.sequences.SequencePosition;
import io.nextval.hibernate.mapping.Advice;
import io.nextval.hibernate.mapping.BootAccess;
import io.nextval.hibernate.mapping.BootAccess.Reading;
import io.nextval.hibernate.mapping.EntitySessions;
import io.nextval.hibernate.mapping.IdType;
import io.nextval.hibernate.mapping.MappedAttribute;
import io.nextval.routing.database.Savepoints;

import org.hibernate.dialect.H2Dialect;
import org.hibernate.dialect.SQLServerDialect;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.hibernate.engine.spi.SharedSessionContractImplementor;
import org.jspecify.annotations.Nullable;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * Reads the numbers that an attribute's tables already contain. A table that cannot be read is
 * logged, and counts as empty. Used by one thread.
 */
public final class ExistingRows {
    private static final int TEXTS_MAX = 1_000;
    private static final int TIMEOUT_SECONDS = 10;

    private final SessionFactoryImplementor factory;
    private final boolean hasTables;

    /** Null while the factory is built. */
    private final @Nullable SharedSessionContractImplementor session;

    /**
     * Reads while a factory is built, with a connection of its own.
     *
     * @param hasTables false if the factory itself connects to a cluster
     */
    public ExistingRows(SessionFactoryImplementor factory, boolean hasTables) {
        this(factory, hasTables, null);
    }

    private ExistingRows(
            SessionFactoryImplementor factory,
            boolean hasTables,
            @Nullable SharedSessionContractImplementor session) {
        this.factory = factory;
        this.hasTables = hasTables;
        this.session = session;
    }

    /**
     * Returns a reader that uses a session's connection, because its pool may have no second one. A
     * savepoint protects the session's transaction from a failure.
     */
    ExistingRows in(SharedSessionContractImplementor user) {
        return new ExistingRows(factory, hasTables, user);
    }

    /** Whether the settings let Hibernate connect to the database during its start. */
    boolean mayBeReadAtStart() {
        return BootAccess.isAllowed(factory);
    }

    /** Whether each tenant has its own tables, which only a session can read. */
    boolean arePerTenant() {
        return EntitySessions.hasDatabasePerTenant(factory);
    }

    /** Returns the greatest number, or the least; null if there is none, or they are texts. */
    @Nullable BigInteger extreme(MappedAttribute attribute, boolean greatest) {
        return extreme(attribute, greatest, List.of());
    }

    /**
     * Returns the farthest number up to the sequence's end. If the annotation asks for the
     * sequence's increment, the numbers between its steps belong to other writers.
     */
    @Nullable BigInteger ahead(MappedAttribute attribute, SequencePosition position) {
        long step = position.increment();
        List<String> conditions = new ArrayList<>();
        if (position.end() != Long.MAX_VALUE && position.end() != Long.MIN_VALUE) {
            conditions.add("%1$s " + (step > 0 ? "<= " : ">= ") + position.end());
        }
        BigInteger next = position.next();
        long size = Math.abs(step);
        if (size > 1
                && step == attribute.definition().incrementBy()
                && next != null
                && position.exact()) {
            long rest = next.mod(BigInteger.valueOf(size)).longValue();
            String remainder =
                    factory.getJdbcServices().getDialect() instanceof SQLServerDialect
                            ? "%1$s %% " + size
                            : "mod(%1$s, " + size + ")";
            conditions.add("%1$s " + (step > 0 ? ">= " : "<= ") + next);
            conditions.add(remainder + " in (" + rest + ", " + (rest - size) + ")");
        }
        return extreme(attribute, step > 0, conditions);
    }

    private @Nullable BigInteger extreme(
            MappedAttribute attribute, boolean greatest, List<String> conditions) {
        if (attribute.type() == IdType.STRING) {
            return null;
        }
        String query =
                (greatest ? "select max(%1$s) from %2$s" : "select min(%1$s) from %2$s")
                        + (conditions.isEmpty()
                                ? ""
                                : " where " + String.join(" and ", conditions));
        return values(attribute, query, value -> true).stream()
                .map(value -> new BigDecimal(value).toBigInteger())
                .reduce(greatest ? BigInteger::max : BigInteger::min)
                .orElse(null);
    }

    /** Returns a positive number or a text of this shape that a row has; null if none has one. */
    @Nullable Object example(MappedAttribute attribute, FormatShape shape) {
        if (attribute.type() != IdType.STRING) {
            BigInteger greatest = extreme(attribute, true);
            return greatest != null && greatest.signum() > 0 ? greatest : null;
        }
        String query =
                "select %1$s from %2$s where %1$s like '" + shape.like().replace("%", "%%") + "'";
        return values(attribute, query, shape.texts().asMatchPredicate()).stream()
                .findFirst()
                .orElse(null);
    }

    /** Returns the first wanted value of each table, as a text. */
    private List<String> values(MappedAttribute attribute, String query, Predicate<String> wanted) {
        List<String> values = new ArrayList<>();
        if (!hasTables
                || attribute.definition().ignoresRows()
                || (session == null && arePerTenant())) {
            return values;
        }
        Predicate<String> isNumber = wanted.and(value -> !attribute.definition().isUnset(value));
        for (String sql : attribute.queries(query, factory)) {
            Reading<List<String>> read = connection -> first(connection, sql, isNumber);
            try {
                values.addAll(
                        session == null ? BootAccess.read(factory, read) : read(session, read));
            } catch (SQLException | RuntimeException e) {
                Advice.unseen(attribute.definition(), e);
            }
        }
        return values;
    }

    private List<String> first(Connection connection, String sql, Predicate<String> wanted)
            throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.setMaxRows(TEXTS_MAX);
            // H2 would keep the timeout for all later statements of the connection.
            if (session != null && !(factory.getJdbcServices().getDialect() instanceof H2Dialect)) {
                statement.setQueryTimeout(TIMEOUT_SECONDS);
            }
            try (ResultSet rows = statement.executeQuery(sql)) {
                while (rows.next()) {
                    String value = rows.getString(1);
                    if (value != null && wanted.test(value)) {
                        return List.of(value);
                    }
                }
            }
        }
        return List.of();
    }

    /** Keeps a failure from Hibernate, which would mark the transaction for rollback. */
    private static List<String> read(
            SharedSessionContractImplementor session, Reading<List<String>> reading)
            throws SQLException {
        List<String> values = new ArrayList<>();
        SQLException failure =
                session.doReturningWork(
                        connection -> {
                            try {
                                Savepoints.around(
                                        connection, () -> values.addAll(reading.from(connection)));
                                return null;
                            } catch (SQLException e) {
                                return e;
                            }
                        });
        if (failure != null) {
            throw failure;
        }
        return values;
    }
}
