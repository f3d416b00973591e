package io.nextval.hibernate.cluster;

import io.nextval.hibernate.mapping.Advice;
import io.nextval.hibernate.mapping.IdType;
import io.nextval.hibernate.mapping.MappedAttribute;

import org.hibernate.engine.jdbc.connections.spi.JdbcConnectionAccess;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.jspecify.annotations.Nullable;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;

/** Reads the numbers that an attribute's tables already contain, while a factory is built. */
public final class ExistingRows {
    private final SessionFactoryImplementor factory;
    private final boolean hasTables;
    private final IdentityHashMap<MappedAttribute, List<Object>> known = new IdentityHashMap<>();

    /**
     * @param hasTables false if the factory itself connects to a cluster
     */
    public ExistingRows(SessionFactoryImplementor factory, boolean hasTables) {
        this.factory = factory;
        this.hasTables = hasTables;
    }

    /** Returns a copy that knows these attributes' present values, and reads no table again. */
    ExistingRows readNow(List<MappedAttribute> attributes, boolean greatest) {
        ExistingRows copy = new ExistingRows(factory, false);
        attributes.forEach(each -> copy.known.put(each, extremes(each, greatest)));
        return copy;
    }

    /** Returns the greatest number, or the least; null if there is none, or they are texts. */
    @Nullable BigInteger extreme(MappedAttribute attribute, boolean greatest) {
        if (attribute.type() == IdType.STRING) {
            return null;
        }
        return extremes(attribute, greatest).stream()
                .map(value -> ((BigDecimal) value).toBigInteger())
                .reduce(greatest ? BigInteger::max : BigInteger::min)
                .orElse(null);
    }

    /** Returns a number or text that a row has; null if no row has one. */
    @Nullable Object example(MappedAttribute attribute) {
        return extremes(attribute, true).stream()
                .filter(value -> !attribute.definition().isUnset(value))
                .findFirst()
                .orElse(null);
    }

    /** Returns a String or a BigDecimal for each table that has values. */
    private List<Object> extremes(MappedAttribute attribute, boolean greatest) {
        List<Object> values = new ArrayList<>();
        if (!hasOneDatabase()) {
            return known.getOrDefault(attribute, values);
        }
        for (String query : attribute.extremes(greatest, factory)) {
            try {
                Object value = ask(query, attribute.type());
                if (value != null) {
                    values.add(value);
                }
            } catch (SQLException e) {
                Advice.unseen(attribute.definition(), e);
            }
        }
        return values;
    }

    /**
     * Whether the entities have one database: not one for each tenant, and no cluster, which has no
     * tables.
     */
    private boolean hasOneDatabase() {
        return !factory.getSessionFactoryOptions().isMultiTenancyEnabled() && hasTables;
    }

    private @Nullable Object ask(String query, IdType type) throws SQLException {
        JdbcConnectionAccess access = factory.getJdbcServices().getBootstrapJdbcConnectionAccess();
        Connection connection = access.obtainConnection();
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(query)) {
            if (!row.next()) {
                return null;
            }
            return type == IdType.STRING ? row.getString(1) : row.getBigDecimal(1);
        } finally {
            if (!connection.getAutoCommit()) {
                connection.rollback();
            }
            access.releaseConnection(connection);
        }
    }
}
