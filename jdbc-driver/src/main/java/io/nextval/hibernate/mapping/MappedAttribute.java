package io.nextval.hibernate.mapping;

import static java.util.Objects.requireNonNull;

import org.hibernate.annotations.TenantId;
import org.hibernate.boot.model.relational.Database;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.hibernate.generator.GeneratorCreationContext;
import org.hibernate.mapping.Column;
import org.hibernate.mapping.PersistentClass;
import org.hibernate.mapping.Property;
import org.hibernate.mapping.SingleTableSubclass;
import org.hibernate.mapping.Subclass;
import org.hibernate.mapping.Table;
import org.hibernate.mapping.UnionSubclass;
import org.hibernate.mapping.Value;
import org.hibernate.persister.entity.EntityPersister;
import org.jspecify.annotations.Nullable;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * An attribute with the annotation as it is mapped: what it asks for, and where its values are. Of
 * a part of a composite id, Hibernate may not tell the entity.
 */
public record MappedAttribute(
        Definition definition,
        IdType type,
        boolean isId,
        Database database,
        @Nullable PersistentClass entity,
        @Nullable Property property) {

    public static MappedAttribute of(
            Definition definition, IdType type, boolean isId, GeneratorCreationContext context) {
        return new MappedAttribute(
                definition,
                type,
                isId,
                context.getDatabase(),
                context.getPersistentClass(),
                context.getProperty());
    }

    /** Whether it is a numeric id that says nothing about a document, so that a gap is harmless. */
    public boolean isSurrogateId() {
        return isId && type != IdType.STRING && definition.isPlain();
    }

    /** The attribute's name. Requires {@link #isTopLevel}. */
    public String name() {
        return requireNonNull(property).getName();
    }

    /** Requires {@link #isTopLevel}. */
    public EntityPersister persister(SessionFactoryImplementor factory) {
        return factory.getMappingMetamodel()
                .getEntityDescriptor(requireNonNull(entity).getEntityName());
    }

    /** The names of the entity and of its subclasses. Requires {@link #isTopLevel}. */
    public List<String> entityNames() {
        return Stream.concat(Stream.of(requireNonNull(entity)), entity.getSubclasses().stream())
                .map(PersistentClass::getEntityName)
                .toList();
    }

    /** The entity's attribute with {@code @TenantId}; null if it has none. */
    public @Nullable String tenantAttribute() {
        Class<?> mapped = requireNonNull(entity).getMappedClass();
        return entity.getPropertyClosure().stream()
                .map(Property::getName)
                .filter(name -> AnnotatedMember.annotation(mapped, name, TenantId.class) != null)
                .findFirst()
                .orElse(null);
    }

    /** The value that the attribute has until it gets its number; null without a placeholder. */
    public @Nullable Object placeholder() {
        String text = definition.rows().placeholder();
        return text == null || type == IdType.STRING
                ? text
                : type.id(requireNonNull(IdType.number(text)), definition.sequence());
    }

    /** Whether the date is a timestamp. Requires {@link #isTopLevel}. */
    public boolean hasTimestamp() {
        return !definition.date().isEmpty()
                && DateValues.isTimestamp(
                        requireNonNull(entity)
                                .getProperty(definition.date())
                                .getType()
                                .getReturnedClass());
    }

    /**
     * Whether the numbering may fill the date, because no UPDATE of a stale object can clear it
     * again.
     */
    public boolean setsDate() {
        Value date =
                definition.date().isEmpty()
                        ? null
                        : requireNonNull(entity).getProperty(definition.date()).getValue();
        return date != null
                && !hasTimestamp()
                && !date.hasFormula()
                && date.isNullable()
                && !date.hasAnyUpdatableColumns()
                && date.getTable().equals(requireNonNull(property).getValue().getTable());
    }

    /** Whether it is the entity's whole id or its own attribute, and not part of an embeddable. */
    boolean isTopLevel() {
        return entity != null
                && property != null
                && (isId
                        ? entity.getIdentifierProperty() == property
                        : entity.getPropertyClosure().stream().anyMatch(each -> each == property));
    }

    /**
     * Whether all numbers in the attribute's column are those of its sequence. A condition, a
     * subclass that shares its table, or a tenant's attribute leaves other rows to other sequences.
     */
    public boolean ownsItsColumn() {
        return definition.rows().scope() == null
                && (isId || !(entity instanceof SingleTableSubclass))
                && !(definition.sequence().hasTenant()
                        && entity != null
                        && tenantAttribute() != null);
    }

    /**
     * Returns a query for each table.
     *
     * @param template a format string, whose arguments are the column and the table
     */
    public List<String> queries(String template, SessionFactoryImplementor factory) {
        if (property == null) {
            return List.of();
        }
        Value value = property.getValue();
        List<Column> columns = value.getColumns();
        if (columns.size() != 1) {
            return List.of();
        }
        String column = columns.get(0).getQuotedName(factory.getJdbcServices().getDialect());
        return tables().stream()
                .map(table -> table.getQualifiedName(factory.getSqlStringGenerationContext()))
                .map(table -> template.formatted(column, table))
                .toList();
    }

    /** Returns the entity's tables: several if each subclass has one with all columns. */
    Set<Table> tables() {
        Set<Table> tables = new LinkedHashSet<>();
        tables.add(requireNonNull(property).getValue().getTable());
        for (Subclass each : entity == null ? List.<Subclass>of() : entity.getSubclasses()) {
            if (each instanceof UnionSubclass) {
                tables.add(each.getTable());
            }
        }
        tables.removeIf(table -> !table.isPhysicalTable());
        return tables;
    }
}
