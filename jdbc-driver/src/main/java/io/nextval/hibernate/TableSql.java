package io.nextval.hibernate;

import org.hibernate.boot.Metadata;
import org.hibernate.dialect.Dialect;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.hibernate.mapping.Column;
import org.hibernate.mapping.DenormalizedTable;
import org.hibernate.mapping.PersistentClass;
import org.hibernate.mapping.Selectable;
import org.hibernate.mapping.Table;
import org.hibernate.mapping.ToOne;
import org.hibernate.mapping.Value;
import org.hibernate.metamodel.mapping.JdbcMapping;
import org.jspecify.annotations.Nullable;

/**
 * Writes the attributes of an entity as SQL expressions on one of its tables. A column of another
 * table, as with joined inheritance, becomes a subquery. Immutable.
 */
record TableSql(
        PersistentClass entity, Table table, Metadata metadata, SessionFactoryImplementor factory) {
    String name(Table of) {
        return of.getQualifiedName(factory.getSqlStringGenerationContext());
    }

    String id() {
        return key(table);
    }

    /** An association stands for its target's id. Null unless the attribute has a single value. */
    @Nullable String of(String attribute) {
        if (entity.getIdentifierProperty().getName().equals(attribute)) {
            return id();
        }
        Value value = entity.getProperty(attribute).getValue();
        if (!(value instanceof ToOne association)) {
            return of(value);
        }
        String own = value.getSelectables().isEmpty() ? id() : of(value);
        String referenced = association.getReferencedPropertyName();
        if (own == null || referenced == null) {
            return own;
        }
        Value target =
                metadata.getEntityBinding(association.getReferencedEntityName())
                        .getReferencedProperty(referenced)
                        .getValue();
        return "(SELECT nextval_target.%s FROM %s nextval_target WHERE nextval_target.%s = %s)"
                .formatted(
                        key(target.getTable()),
                        name(target.getTable()),
                        text(target.getSelectables().get(0)),
                        own.startsWith("(") ? own : name(table) + '.' + own);
    }

    @Nullable String of(Value value) {
        if (value.getSelectables().size() != 1) {
            return null;
        }
        String text = text(value.getSelectables().get(0));
        return isHere(value.getTable())
                ? text
                : "(SELECT " + text + sameRowIn(value.getTable()) + ")";
    }

    /** A condition on the columns of the hierarchy's first table. */
    String inRootTable(String condition) {
        Table root = entity.getRootTable();
        return isHere(root)
                ? condition
                : "EXISTS (SELECT 1" + sameRowIn(root) + " AND (" + condition + "))";
    }

    @SuppressWarnings("unchecked") // Hibernate's formatter has no type argument
    String literal(JdbcMapping mapping, boolean value) {
        return mapping.getJdbcLiteralFormatter()
                .toJdbcLiteral(
                        mapping.convertToRelationalValue(value),
                        dialect(),
                        factory.getWrapperOptions());
    }

    /** With a table for each class, each table has all columns. */
    private boolean isHere(Table other) {
        return other.equals(table) || table instanceof DenormalizedTable;
    }

    private String sameRowIn(Table other) {
        return " FROM %1$s WHERE %1$s.%2$s = %3$s.%4$s"
                .formatted(name(other), key(other), name(table), id());
    }

    private String text(Selectable selectable) {
        return selectable instanceof Column column
                ? column.getQuotedName(dialect())
                : "(" + selectable.getText().replace("{alias}", name(table)) + ")";
    }

    private String key(Table of) {
        return of.getPrimaryKey().getColumn(0).getQuotedName(dialect());
    }

    private Dialect dialect() {
        return factory.getJdbcServices().getDialect();
    }
}
