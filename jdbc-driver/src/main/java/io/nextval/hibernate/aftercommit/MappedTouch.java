package io.nextval.hibernate.aftercommit;

import static java.util.Objects.requireNonNull;

import io.nextval.hibernate.mapping.EntitySessions;
import io.nextval.hibernate.mapping.MappedAttribute;
import io.nextval.numbering.sql.columns.TableDescription;
import io.nextval.numbering.sql.columns.TableDescription.Touch;
import io.nextval.numbering.sql.database.Probes;
import io.nextval.numbering.sql.database.TouchColumn;

import org.hibernate.MappingException;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.hibernate.mapping.Column;
import org.hibernate.mapping.Property;
import org.hibernate.mapping.Table;
import org.hibernate.metamodel.mapping.JdbcMapping;
import org.hibernate.type.SqlTypes;
import org.jspecify.annotations.Nullable;

import java.sql.SQLException;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.TimeZone;

/**
 * The column that {@code NextvalSequence.touchColumn} names, which the entity may map or not.
 * Immutable.
 */
record MappedTouch(MappedAttribute attribute, String name) {

    /** Null if the annotation names no such column. */
    static @Nullable MappedTouch of(MappedAttribute attribute) {
        String name = attribute.definition().rows().touchColumn();
        return name == null ? null : new MappedTouch(attribute, name);
    }

    Touch describe(Table table, SessionFactoryImplementor factory) {
        Column mapped = table.getColumns().stream().filter(this::isTouch).findFirst().orElse(null);
        return new Touch(
                (mapped == null ? new Column(name) : mapped)
                        .getQuotedName(factory.getJdbcServices().getDialect()),
                mapped == null ? ZoneOffset.UTC : zone(mapped, factory));
    }

    private boolean isTouch(Object selectable) {
        return selectable instanceof Column column
                && column.getName().equalsIgnoreCase(new Column(name).getName());
    }

    /** The zone in which Hibernate writes the column, if that has no offset. */
    private static ZoneId zone(Column column, SessionFactoryImplementor factory) {
        if (column.getValue() == null
                || !(column.getValue().getType() instanceof JdbcMapping type)) {
            return ZoneOffset.UTC;
        }
        TimeZone configured = factory.getSessionFactoryOptions().getJdbcTimeZone();
        return switch (type.getJdbcType().getDefaultSqlTypeCode()) {
            case SqlTypes.TIMESTAMP ->
                    configured == null ? ZoneId.systemDefault() : configured.toZoneId();
            case SqlTypes.LOCAL_DATE_TIME -> ZoneId.systemDefault();
            default -> ZoneOffset.UTC;
        };
    }

    /**
     * Checks the column. If the table cannot be read now, or each tenant has its own, the numbering
     * reports an unsuitable column before it draws a number.
     *
     * @throws MappingException if the column is unsuitable
     */
    void check(TableDescription table, SessionFactoryImplementor factory) {
        Property version = requireNonNull(attribute.entity()).getVersion();
        if (version != null && version.getSelectables().stream().anyMatch(this::isTouch)) {
            throw refusal(
                    "the touch column %s is the entity's @Version, so the application's next update would fail. Name another column, or remove touchColumn"
                            .formatted(name));
        }
        String problem =
                EntitySessions.hasDatabasePerTenant(factory) ? null : problem(table, factory);
        if (problem != null) {
            throw refusal(problem);
        }
    }

    private static @Nullable String problem(
            TableDescription table, SessionFactoryImplementor factory) {
        try {
            TouchColumn unused =
                    TouchColumn.of(
                            table,
                            new Probes(
                                    new EntitySessions(factory).connections(null), table.table()));
            return null;
        } catch (SQLException | RuntimeException e) {
            return e instanceof SQLException error
                            && TouchColumn.UNSUITABLE.equals(error.getSQLState())
                    ? e.getMessage()
                    : null;
        }
    }

    private MappingException refusal(String problem) {
        return new MappingException(attribute.definition().where() + ": " + problem);
    }
}
