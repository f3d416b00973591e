package io.nextval.hibernate.aftercommit;

import io.nextval.numbering.sql.database.QuestionMarks;

import org.hibernate.boot.Metadata;
import org.hibernate.dialect.Dialect;
import org.hibernate.dialect.PostgreSQLDialect;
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

import java.util.regex.Pattern;

/**
 * Writes the attributes of an entity as SQL expressions on one of its tables. A column of another
 * table, as with joined inheritance, becomes a subquery. Immutable.
 */
record TableSql(
        PersistentClass entity, Table table, Metadata metadata, SessionFactoryImplementor factory) {
    private static final Pattern SUBQUERY = Pattern.compile("(?i)\\bselect\\b");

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
        return "(SELECT nextval_target.%s FROM %s nextval_target WHERE %s = %s)"
                .formatted(
                        key(target.getTable()),
                        name(target.getTable()),
                        SqlTemplates.qualified(
                                templates().of(target.getSelectables().get(0)), "nextval_target"),
                        own.startsWith("(") ? own : name(table) + '.' + own);
    }

    @Nullable String of(Value value) {
        if (value.getSelectables().size() != 1) {
            return null;
        }
        String text = text(value.getSelectables().get(0), value.getTable());
        return isHere(value.getTable())
                ? text
                : "(SELECT " + text + sameRowIn(value.getTable()) + ")";
    }

    /** The column of an attribute in this table, without its transformer. */
    String column(String attribute) {
        return columnOf(attribute).getQuotedName(dialect());
    }

    /**
     * The item of a SET, with {@code ?} for the value; null unless the attribute has a transformer.
     */
    @Nullable String assignment(String attribute) {
        Column column = columnOf(attribute);
        String write = column.getWriteExpr();
        return column.hasCustomRead() || !write.equals("?")
                ? column(attribute) + " = " + write
                : null;
    }

    private Column columnOf(String attribute) {
        return entity.getProperty(attribute).getValue().getColumns().get(0);
    }

    /** The entity's {@code @SQLRestriction}; null if it has none. */
    @Nullable String restriction() {
        return entity.getWhere() == null
                ? null
                : inRootTable(
                        fragment(
                                templates().ofRestriction(entity.getWhere()),
                                entity.getRootTable(),
                                true));
    }

    /** A condition from the annotation, for a prepared statement. */
    String prepared(String condition) {
        return dialect() instanceof PostgreSQLDialect
                ? QuestionMarks.escaped(condition)
                : condition;
    }

    /** A condition on the columns of the hierarchy's first table. */
    String inRootTable(String condition) {
        Table root = entity.getRootTable();
        return isHere(root)
                ? condition
                : "EXISTS (SELECT 1" + sameRowIn(root) + " AND (" + condition + "))";
    }

    @SuppressWarnings("unchecked") // Hibernate's formatter has no type argument
    String literal(JdbcMapping mapping, Object value) {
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

    private String text(Selectable selectable, Table of) {
        return selectable instanceof Column column && !column.hasCustomRead()
                ? column.getQuotedName(dialect())
                : "(" + fragment(templates().of(selectable), of, false) + ")";
    }

    /**
     * The numbering's queries have no aliases, so a fragment refers to its row by the table's name.
     * A subquery on the same table would hide that name. Such a fragment therefore reads its row
     * once more, under an alias.
     */
    private String fragment(String template, Table of, boolean isCondition) {
        Table own = isHere(of) ? table : of;
        Pattern ownName =
                Pattern.compile("(?i)(?<![\\w$])" + Pattern.quote(own.getName()) + "(?![\\w$])");
        String aliased = SqlTemplates.qualified(template, "nextval_row");
        if (!SUBQUERY.matcher(aliased).find() || !ownName.matcher(aliased).find()) {
            return SqlTemplates.qualified(template, name(own));
        }
        String row =
                " FROM %1$s nextval_row WHERE nextval_row.%2$s = %1$s.%2$s"
                        .formatted(name(own), key(own));
        return isCondition
                ? "EXISTS (SELECT 1" + row + " AND (" + aliased + "))"
                : "SELECT " + aliased + row;
    }

    private SqlTemplates templates() {
        return new SqlTemplates(factory);
    }

    private String key(Table of) {
        return of.getPrimaryKey().getColumn(0).getQuotedName(dialect());
    }

    Dialect dialect() {
        return factory.getJdbcServices().getDialect();
    }
}
