package io.nextval.hibernate;

import static java.util.Objects.requireNonNullElse;

import org.hibernate.engine.jdbc.connections.spi.JdbcConnectionAccess;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.hibernate.tool.schema.spi.SchemaManagementException;
import org.jspecify.annotations.Nullable;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Creates the sequences of a factory, or looks for them, as schema generation is told. It comes
 * after Hibernate's own, when tables have what a load script put into them: a new sequence begins
 * behind the rows that are there.
 */
final class SequencePlaces {
    private final NextvalCluster cluster;
    private final SessionFactoryImplementor factory;

    SequencePlaces(NextvalCluster cluster, SessionFactoryImplementor factory) {
        this.cluster = cluster;
        this.factory = factory;
    }

    /**
     * Creates or checks the sequences; those of tenants come into being with their first number.
     */
    void prepare(List<MappedAttribute> attributes) {
        if (cluster.schemaAction() == SchemaAction.NOTHING) {
            return;
        }
        Map<SequenceName, List<MappedAttribute>> sequences = new LinkedHashMap<>();
        for (MappedAttribute each : attributes) {
            SequenceName name = each.definition().sequence();
            if (!name.hasTenant()) {
                sequences.computeIfAbsent(name, unseen -> new ArrayList<>()).add(each);
            }
        }
        sequences.forEach(this::prepare);
    }

    private void prepare(SequenceName name, List<MappedAttribute> users) {
        try {
            Long step = cluster.step(name);
            if (step != null) {
                compare(name, step, users);
                return;
            }
        } catch (SQLException e) {
            throw ClusterErrors.of("could not look up sequence " + name, e);
        }
        if (cluster.schemaAction() == SchemaAction.VALIDATE) {
            throw new SchemaManagementException(
                    "Schema validation: missing sequence ["
                            + name
                            + "] in the Nextval cluster, used by "
                            + users.get(0).definition().where()
                            + "; create it, or set hibernate.hbm2ddl.auto=update");
        }
        create(name, users);
    }

    private void create(SequenceName name, List<MappedAttribute> users) {
        Definition wanted = users.get(0).definition();
        for (MappedAttribute each : users) {
            wanted = wanted.and(each.definition());
        }
        long begin = wanted.startWith();
        for (MappedAttribute each : users) {
            // START applies to every counter, so the rows of one counter must not move it.
            BigInteger used =
                    wanted.options().hasCounters() ? null : used(each, wanted.incrementBy() > 0);
            if (used != null) {
                begin = behind(used, begin, wanted.incrementBy(), each.type());
            }
        }
        try {
            cluster.create(name, begin, wanted);
        } catch (SQLException e) {
            throw ClusterErrors.of("could not create sequence " + name, e);
        }
    }

    /**
     * Compares a sequence with the rows that use it, by their ids only, whose index tells the
     * greatest at once.
     */
    private void compare(SequenceName name, long step, List<MappedAttribute> users)
            throws SQLException {
        SeriesOptions actual = requireNonNullElse(cluster.options(name), SeriesOptions.NONE);
        for (MappedAttribute each : users) {
            compareOptions(each, actual);
            cluster.advice().compareStep(each.definition(), name, step);
            BigInteger used = each.isId() && !actual.hasCounters() ? used(each, step > 0) : null;
            if (used != null) {
                Long next = cluster.next(name, step);
                if (next != null && isReached(used, next, step)) {
                    Advice.behind(each.definition(), next, used);
                }
            }
        }
    }

    /** Fails if the attribute would get other numbers than its annotation describes, or none. */
    private static void compareOptions(MappedAttribute attribute, SeriesOptions actual) {
        Definition definition = attribute.definition();
        List<String> problems = new ArrayList<>(definition.options().differences(actual));
        boolean hasDate = !definition.date().isEmpty();
        boolean getsText = attribute.type() == IdType.STRING && !actual.format().isEmpty();
        boolean takesBlocks =
                !getsText && !definition.drawsOnDemand() && definition.allocationSize() > 1;
        if (hasDate && !actual.isDated()) {
            problems.add("date is set, but the sequence has no period and no date in its format");
        } else if (!hasDate && actual.isDated() && actual.timeZone().isEmpty()) {
            problems.add("the sequence needs a date and has no time zone, but date is not set");
        } else if (actual.isDated() && takesBlocks) {
            problems.add(
                    "a block of numbers could outlast its period unless date, per or allocationSize = 1 is set");
        }
        if (!problems.isEmpty()) {
            throw new SchemaManagementException(
                    "Schema validation: the sequence ["
                            + definition.sequence()
                            + "] in the Nextval cluster does not match "
                            + definition.where()
                            + ": "
                            + String.join("; ", problems)
                            + ". Change the annotation or the sequence");
        }
    }

    private static boolean isReached(BigInteger value, long from, long step) {
        return value.subtract(BigInteger.valueOf(from)).signum() * Long.signum(step) >= 0;
    }

    /** The first value from {@code begin} on, by the step, that comes after the used one. */
    private static long behind(BigInteger used, long begin, long step, IdType type) {
        if (!isReached(used, begin, step)) {
            return begin;
        }
        BigInteger from = BigInteger.valueOf(begin);
        BigInteger by = BigInteger.valueOf(step);
        BigInteger next = used.subtract(from).divide(by).add(BigInteger.ONE).multiply(by).add(from);
        boolean fits = next.bitLength() < Long.SIZE && type.holds(next.longValue());
        return fits ? next.longValue() : begin;
    }

    /** The greatest value that rows have, or the least; null if there is none. */
    private @Nullable BigInteger used(MappedAttribute attribute, boolean greatest) {
        if (!hasOneDatabase()) {
            return null;
        }
        BigInteger most = null;
        for (String query : attribute.extremes(greatest, factory)) {
            try {
                BigDecimal value = ask(query);
                BigInteger number = value == null ? null : value.toBigInteger();
                if (number != null && (most == null || (number.compareTo(most) > 0) == greatest)) {
                    most = number;
                }
            } catch (SQLException e) {
                Advice.unseen(attribute.definition(), e);
            }
        }
        return most;
    }

    /**
     * Whether the entities have one database: not one for each tenant, and no cluster, which has no
     * tables.
     */
    private boolean hasOneDatabase() {
        return !factory.getSessionFactoryOptions().isMultiTenancyEnabled()
                && !(factory.getJdbcServices().getDialect() instanceof NextvalDialect);
    }

    private @Nullable BigDecimal ask(String query) throws SQLException {
        JdbcConnectionAccess access = factory.getJdbcServices().getBootstrapJdbcConnectionAccess();
        Connection connection = access.obtainConnection();
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(query)) {
            return row.next() ? row.getBigDecimal(1) : null;
        } finally {
            if (!connection.getAutoCommit()) {
                connection.rollback();
            }
            access.releaseConnection(connection);
        }
    }
}
