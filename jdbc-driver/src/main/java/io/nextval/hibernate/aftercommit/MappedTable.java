package io.nextval.hibernate.aftercommit;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import io.nextval.hibernate.mapping.AnnotatedMember;
import io.nextval.hibernate.mapping.ArgumentAttribute;
import io.nextval.hibernate.mapping.ArgumentAttribute.Role;
import io.nextval.hibernate.mapping.DateValues;
import io.nextval.hibernate.mapping.Definition;
import io.nextval.hibernate.mapping.Finality;
import io.nextval.hibernate.mapping.IdType;
import io.nextval.hibernate.mapping.KeyForm;
import io.nextval.hibernate.mapping.MappedAttribute;
import io.nextval.hibernate.mapping.MappedKey;
import io.nextval.jdbc.values.Parameters;
import io.nextval.numbering.Document;
import io.nextval.numbering.DocumentTable.Dates;
import io.nextval.numbering.DocumentTable.Shape;
import io.nextval.numbering.sql.SqlTable;
import io.nextval.numbering.sql.columns.TableDescription;

import org.hibernate.annotations.CreationTimestamp;
import org.hibernate.boot.Metadata;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.hibernate.mapping.PersistentClass;
import org.hibernate.mapping.SingleTableSubclass;
import org.hibernate.mapping.Table;
import org.hibernate.metamodel.mapping.JdbcMapping;
import org.hibernate.metamodel.mapping.SoftDeleteMapping;
import org.hibernate.persister.entity.EntityPersister;
import org.jspecify.annotations.Nullable;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.LocalDate;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One table of an attribute with {@code afterCommit}, as Hibernate maps it. Immutable.
 *
 * <p>The numbering uses plain SQL. HQL would apply the restrictions of the entity and of its
 * associations. An update of the entity would raise its version, and fail the application's next
 * update.
 */
public final class MappedTable {
    private final MappedAttribute attribute;
    private final EntityPersister persister;
    private final SessionFactoryImplementor factory;
    private final PersistentClass entity;
    private final TableSql sql;
    private final TableDescription description;
    private final @Nullable Finality inJava;

    MappedTable(
            MappedAttribute attribute,
            Table table,
            Metadata metadata,
            SessionFactoryImplementor factory) {
        this.attribute = attribute;
        this.factory = factory;
        this.persister = attribute.persister(factory);
        this.entity = requireNonNull(attribute.entity());
        this.sql = new TableSql(entity, table, metadata, factory);
        Definition definition = attribute.definition();
        String when =
                definition.when().isEmpty()
                        ? TableDescription.ALL
                        : definition.whenIsSql()
                                ? sql.prepared(definition.when())
                                : condition(definition.when());
        this.inJava = when == null ? new Finality(definition, persister.getMappedClass()) : null;
        String restriction = sql.restriction();
        // Then the restriction tells this entity's rows from those of the other.
        boolean sharesTable =
                metadata.getEntityBindings().stream()
                        .anyMatch(
                                other ->
                                        other.getRootClass() != entity.getRootClass()
                                                && sql.name(other.getRootTable())
                                                        .equals(sql.name(entity.getRootTable())));
        String tenant = attribute.tenantAttribute();
        String rows = definition.rows().scope();
        String scope =
                all(
                        ofSubclass(),
                        sharesTable ? restriction : null,
                        rows == null ? null : sql.prepared(rows));
        String visible = all(sharesTable ? null : restriction, notSoftDeleted());
        // Hibernate's other ids, such as those from a block, do not follow the inserts.
        boolean isPlainLog =
                persister.isIdentifierAssignedByInsert()
                        && persister.getIdentifierType() instanceof JdbcMapping idType
                        && idType.getJdbcType().isInteger()
                        && age().equals(sql.id())
                        && definition.series().isEmpty()
                        && definition.date().isEmpty()
                        && definition.when().isEmpty()
                        && scope.equals(TableDescription.ALL)
                        && visible.equals(TableDescription.ALL);

        MappedTouch touch = MappedTouch.of(attribute);
        Object placeholder = attribute.placeholder();
        Class<?> idClass = persister.getIdentifierType().getReturnedClass();
        this.description =
                new TableDescription(
                        entity.getJpaEntityName(),
                        definition.sequence(),
                        sql.name(table),
                        column(
                                sql.id(),
                                (JdbcMapping) persister.getIdentifierType(),
                                id -> id,
                                id -> id),
                        text -> KeyForm.value(idClass, text),
                        MappedKey.of(attribute).sql(table, sql.dialect()),
                        number(),
                        placeholder == null
                                ? null
                                : sql.literal(mapping(attribute.name()), placeholder),
                        series(),
                        definition.date().isEmpty() ? null : date(),
                        tenant == null
                                ? null
                                : column(
                                        sql.of(tenant),
                                        mapping(tenant),
                                        value -> value,
                                        value -> value),
                        touch == null ? null : touch.describe(table, factory),
                        new Shape(
                                attribute.type() == IdType.STRING,
                                !definition.series().isEmpty(),
                                definition.date().isEmpty()
                                        ? Dates.NONE
                                        : attribute.setsDate() ? Dates.SET_IF_NULL : Dates.GIVEN,
                                isPlainLog),
                        scope,
                        requireNonNullElse(when, TableDescription.ALL),
                        visible,
                        age(),
                        null,
                        List.of());
        if (touch != null) {
            touch.check(description, factory);
        }
    }

    public MappedAttribute attribute() {
        return attribute;
    }

    EntityPersister persister() {
        return persister;
    }

    /** Null unless only Java code of the entity tells a draft. */
    @Nullable Finality inJava() {
        return inJava;
    }

    /**
     * @param tenant whose connections lead to the table; null if all tenants have the same
     */
    TableDescription describe(@Nullable Object tenant) {
        return tenant == null ? description : description.ofTenant(tenant);
    }

    /**
     * Gives an object the number of its row, and the date if the numbering sets that. Returns the
     * number.
     */
    public Object copy(Document row, Object object) {
        List<String> names = List.of(persister.getPropertyNames());
        Object number = number(requireNonNull(row.number()));
        persister.setValue(object, names.indexOf(attribute.name()), number);
        if (attribute.setsDate() && row.date() != null) {
            persister.setValue(
                    object, names.indexOf(attribute.definition().date()), date(row.date()));
        }
        return number;
    }

    /** Locks a row in the caller's transaction, and returns its number; null if it has none. */
    public @Nullable String lockNumber(Connection connection, Object id) throws SQLException {
        return SqlTable.lockNumber(connection, description, id);
    }

    private Object number(String text) {
        return attribute.type() == IdType.STRING
                ? text
                : attribute.type().id(Long.parseLong(text), attribute.definition().sequence());
    }

    /** A transformer that only reads does not change what is stored, so it is left out. */
    private TableDescription.Column number() {
        String name = attribute.name();
        String assignment = sql.assignment(name);
        boolean isPlain = assignment == null || assignment.equals(sql.column(name) + " = ?");
        return new TableDescription.Column(
                isPlain ? sql.column(name) : requireNonNull(sql.of(name)),
                new MappedType(
                        factory,
                        mapping(name),
                        number -> number,
                        text -> number(text.toString()),
                        assignment,
                        false));
    }

    private TableDescription.Column date() {
        String name = attribute.definition().date();
        String zone = attribute.definition().options().timeZone();
        boolean isTimestamp = attribute.hasTimestamp();
        return new TableDescription.Column(
                requireNonNull(sql.of(name)),
                new MappedType(
                        factory,
                        mapping(name),
                        date ->
                                isTimestamp
                                        ? DateValues.instant(date, zone)
                                        : requireNonNull(DateValues.day(date, zone)),
                        day -> date((LocalDate) day),
                        attribute.setsDate() ? sql.assignment(name) : null,
                        isTimestamp));
    }

    private Object date(LocalDate day) {
        Definition definition = attribute.definition();
        return DateValues.value(
                day,
                mapping(definition.date()).getJavaTypeDescriptor().getJavaTypeClass(),
                definition.options().timeZone());
    }

    private TableDescription.Column column(
            @Nullable String expression,
            JdbcMapping mapping,
            UnaryOperator<Object> read,
            UnaryOperator<Object> written) {
        return new TableDescription.Column(
                requireNonNull(expression),
                new MappedType(factory, mapping, read, written, null, false));
    }

    private JdbcMapping mapping(String name) {
        return name.equals(persister.getIdentifierPropertyName())
                ? (JdbcMapping) persister.getIdentifierType()
                : persister.findAttributeMapping(name).getSingleJdbcMapping();
    }

    private TableDescription.@Nullable Column series() {
        ArgumentAttribute series = ArgumentAttribute.of(attribute.definition(), Role.SERIES);
        return series == null
                ? null
                : column(
                        sql.of(attribute.definition().series()),
                        (JdbcMapping) series.path(persister).getValue(),
                        value ->
                                value instanceof byte[] bytes
                                        ? Parameters.text(bytes)
                                        : value.toString(),
                        value -> value);
    }

    /** The condition for an attribute that marks a final document; null if no column has it. */
    private @Nullable String condition(String when) {
        String column = List.of(persister.getPropertyNames()).contains(when) ? sql.of(when) : null;
        if (column == null) {
            return null;
        }
        return new Finality(attribute.definition(), persister.getMappedClass()).isBoolean()
                ? column + " = " + sql.literal(mapping(when), true)
                : column + " IS NOT NULL";
    }

    private @Nullable String notSoftDeleted() {
        SoftDeleteMapping flag = persister.getRootEntityDescriptor().getSoftDeleteMapping();
        if (flag == null) {
            return null;
        }
        JdbcMapping mapping = flag.getSingleJdbcMapping();
        boolean isBoolean = mapping.getJavaTypeDescriptor().getJavaTypeClass() == Boolean.class;
        return sql.inRootTable(
                flag.getColumnName()
                        + (isBoolean ? " = " + sql.literal(mapping, false) : " IS NULL"));
    }

    /** The rows of a subclass that shares the table of its hierarchy. */
    private @Nullable String ofSubclass() {
        if (!(entity instanceof SingleTableSubclass) || entity.getDiscriminator() == null) {
            return null;
        }
        String column = sql.of(entity.getDiscriminator());
        Function<String, String> value =
                name ->
                        factory.getMappingMetamodel()
                                .getEntityDescriptor(name)
                                .getDiscriminatorSQLValue();
        String explicit =
                Stream.concat(
                                Stream.of(entity.getRootClass()),
                                entity.getRootClass().getSubclasses().stream())
                        .map(each -> value.apply(each.getEntityName()))
                        .filter(each -> each != null && !each.matches("(not )?null"))
                        .collect(Collectors.joining(", "));
        return attribute.entityNames().stream()
                .map(value)
                .filter(Objects::nonNull)
                .map(
                        each ->
                                switch (each) {
                                    case "null" -> column + " IS NULL";
                                    case "not null" ->
                                            column
                                                    + (explicit.isEmpty()
                                                            ? " IS NOT NULL"
                                                            : " NOT IN (" + explicit + ")");
                                    default -> column + " = " + each;
                                })
                .collect(Collectors.joining(" OR "));
    }

    private String age() {
        return Stream.concat(
                        Stream.of(persister.getPropertyNames())
                                .filter(name -> !name.equals(attribute.definition().date()))
                                .filter(
                                        name ->
                                                AnnotatedMember.annotation(
                                                                persister.getMappedClass(),
                                                                name,
                                                                CreationTimestamp.class)
                                                        != null)
                                .map(sql::of),
                        Stream.of(sql.id()))
                .collect(Collectors.joining(", "));
    }

    private static String all(@Nullable String... conditions) {
        return Stream.of(conditions)
                .filter(Objects::nonNull)
                .reduce((one, other) -> "(" + one + ") AND (" + other + ")")
                .orElse(TableDescription.ALL);
    }
}
