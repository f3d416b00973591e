package io.nextval.hibernate.mapping;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import io.nextval.numbering.sql.columns.KeyType;
import io.nextval.numbering.sql.columns.TableDescription;

import org.hibernate.HibernateException;
import org.hibernate.MappingException;
import org.hibernate.dialect.Dialect;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.hibernate.engine.spi.SharedSessionContractImplementor;
import org.hibernate.generator.BeforeExecutionGenerator;
import org.hibernate.generator.EventType;
import org.hibernate.generator.EventTypeSets;
import org.hibernate.mapping.Column;
import org.hibernate.mapping.Component;
import org.hibernate.mapping.PersistentClass;
import org.hibernate.mapping.Property;
import org.hibernate.mapping.Table;
import org.jspecify.annotations.Nullable;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.EnumSet;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * The key column of an attribute with {@code afterCommit}, which the entity may map or not.
 * Immutable.
 */
public record MappedKey(PersistentClass entity, String name) {

    /** Fills an empty key, because Hibernate would write NULL in place of the column's default. */
    private record NewKeys(String attribute, boolean asText) implements BeforeExecutionGenerator {
        @Override
        public Object generate(
                SharedSessionContractImplementor session,
                Object owner,
                @Nullable Object current,
                EventType event) {
            Object own = session.getEntityPersister(null, owner).getPropertyValue(owner, attribute);
            UUID key = UUID.randomUUID();
            return own != null ? own : asText ? key.toString() : key;
        }

        @Override
        public EnumSet<EventType> getEventTypes() {
            return EventTypeSets.INSERT_ONLY;
        }
    }

    /** Requires {@link MappedAttribute#isTopLevel}. */
    public static MappedKey of(MappedAttribute attribute) {
        return of(requireNonNull(attribute.entity()), attribute.definition().rows());
    }

    public static MappedKey of(PersistentClass entity, RowOptions rows) {
        return new MappedKey(
                entity, requireNonNullElse(rows.keyColumn(), TableDescription.DEFAULT_KEY));
    }

    /** The column in SQL, with the quotes that the mapping has. */
    public String sql(Table table, Dialect dialect) {
        return table.getColumns().stream()
                .filter(this::isKey)
                .findFirst()
                .orElseGet(() -> new Column(name))
                .getQuotedName(dialect);
    }

    /** Whether the mapping has the column in this table. */
    public boolean isIn(Table table) {
        return table.getColumns().stream().anyMatch(this::isKey);
    }

    private boolean isKey(Object selectable) {
        return selectable instanceof Column column
                && column.getName().equalsIgnoreCase(new Column(name).getName());
    }

    /** The attributes that map the column, other than the id. */
    private List<Property> attributes() {
        return entity.getPropertyClosure().stream()
                .filter(each -> each.getValue().getSelectables().stream().anyMatch(this::isKey))
                .toList();
    }

    /**
     * Has inserts fill the key, and keeps updates from writing it. Call it before Hibernate reads
     * the mapping.
     */
    public void protect() {
        for (Property each : attributes()) {
            Class<?> type = each.getType().getReturnedClass();
            if (each.getValueGeneratorCreator() == null
                    && each.isInsertable()
                    && (type == UUID.class || type == String.class)) {
                each.setValueGeneratorCreator(
                        context -> new NewKeys(each.getName(), type == String.class));
            }
            each.setOptimisticLocked(false);
            forbidUpdates(each);
        }
    }

    /** Hibernate 7 has renamed the setter. */
    private static void forbidUpdates(Property property) {
        try {
            Stream.of(Property.class.getMethods())
                    .filter(method -> method.getName().matches("setUpdate?able"))
                    .findFirst()
                    .orElseThrow(NoSuchMethodException::new)
                    .invoke(property, false);
        } catch (ReflectiveOperationException e) {
            throw new HibernateException("this version of Hibernate does not support keyColumn", e);
        }
    }

    /** Whether the entity maps the column in an embeddable, or in another table than the number. */
    boolean isMisplaced(Table ofNumber) {
        return attributes().stream()
                .map(Property::getValue)
                .anyMatch(value -> value instanceof Component || !isIn(ofNumber));
    }

    /**
     * Checks the column in the database. If a table cannot be read now, or each tenant has its own,
     * the numbering reports a wrong column later.
     *
     * @throws MappingException if the table lacks the column, or its type is wrong
     */
    void check(MappedAttribute attribute, SessionFactoryImplementor factory) {
        if (EntitySessions.hasDatabasePerTenant(factory)) {
            return;
        }
        for (Table table : attribute.tables()) {
            String tableSql = table.getQualifiedName(factory.getSqlStringGenerationContext());
            String column = sql(table, factory.getJdbcServices().getDialect());
            String problem;
            try {
                problem =
                        new EntitySessions(factory)
                                .connections(null)
                                .lend(connection -> problem(connection, tableSql, column));
            } catch (SQLException | RuntimeException e) {
                continue;
            }
            if (!problem.isEmpty()) {
                throw new MappingException(attribute.definition().where() + ": " + problem);
            }
        }
    }

    /** Returns an empty text if the column is fit. */
    private static String problem(Connection connection, String table, String column)
            throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute("SELECT 1 FROM " + table + " WHERE 1 = 0");
            try {
                return KeyType.of(connection, table, column) != null
                        ? ""
                        : "the key column %s of %s cannot hold a UUID; name a column of that type, a text or 16 bytes"
                                .formatted(column, table);
            } catch (SQLException e) {
                if (!KeyType.MISSING.equals(e.getSQLState())) {
                    throw e;
                }
                return e.getMessage() + ". keyColumn names a column, and not an attribute";
            }
        } finally {
            if (!connection.getAutoCommit()) {
                connection.rollback();
            }
        }
    }
}
