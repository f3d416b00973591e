package io.nextval.hibernate.mapping;

import static java.util.Objects.requireNonNull;

import io.nextval.hibernate.NextvalSequence;

import jakarta.persistence.GeneratedValue;

import org.hibernate.MappingException;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.hibernate.mapping.Property;
import org.hibernate.mapping.Value;
import org.hibernate.metamodel.mapping.JdbcMapping;
import org.hibernate.persister.entity.EntityPersister;
import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;

/** Refuses the mappings in which settle, when or afterCommit cannot work. Stateless. */
public final class MappingRules {
    private static final Set<Class<?>> SIMPLE_IDS =
            Set.of(String.class, Long.class, Integer.class, UUID.class);

    private MappingRules() {}

    /** Whether the id is one column whose text identifies it. */
    public static boolean hasSimpleId(EntityPersister entity) {
        return entity.getIdentifierType() instanceof JdbcMapping
                && SIMPLE_IDS.contains(entity.getIdentifierType().getReturnedClass());
    }

    public static void check(List<MappedAttribute> all, SessionFactoryImplementor factory) {
        boolean isReactive = factory.getClass().getName().startsWith("org.hibernate.reactive.");
        for (MappedAttribute each : all) {
            refuseIf(
                    isReactive && (!each.isId() || each.definition().isFixed()),
                    each,
                    "with Hibernate Reactive, @NextvalSequence works only on an id, and without settle; to number documents, remove the annotation and use DocumentNumberer with a JDBC data source");
            refuseIf(
                    each.definition().hasListener() && !each.definition().afterCommit(),
                    each,
                    "listener requires afterCommit = true");
            refuseIf(
                    !each.definition().rows().equals(RowOptions.NONE)
                            && !each.definition().afterCommit(),
                    each,
                    "keyColumn, touchColumn, placeholder and where require afterCommit = true");
            refuseIf(
                    each.definition().isFixed() && !each.isTopLevel(),
                    each,
                    "settle, when and afterCommit do not work in an embeddable or a composite id; move the attribute into the entity");
        }
        for (MappedAttribute each : all) {
            Definition definition = each.definition();
            if (definition.afterCommit()) {
                checkAfterCommit(each, all, factory);
                checkKeyColumn(each, factory);
            } else if (!definition.when().isEmpty()) {
                checkDrafts(each);
            }
            if (definition.isFixed() && !definition.key().isEmpty()) {
                checkKey(each, all, factory);
            }
        }
    }

    private static void checkDrafts(MappedAttribute attribute) {
        Value column = requireNonNull(attribute.property()).getValue();
        refuseIf(
                attribute.isId(),
                attribute,
                "a draft needs its id, so when does not work here; put the number into another attribute");
        refuseIf(
                attribute.definition().key().isEmpty()
                        && !requireNonNull(attribute.entity()).isVersioned(),
                attribute,
                "with when, two transactions could each give the draft a number; add a @Version attribute, or use afterCommit = true");
        refuseIf(
                !column.hasAnyUpdatableColumns(),
                attribute,
                "with when, an UPDATE stores the number; remove updatable = false");
        refuseIf(
                !attribute.definition().isPrimitive() && !column.isNullable(),
                attribute,
                "a draft has no number, so its column must allow NULL; remove nullable = false");
    }

    private static void checkAfterCommit(
            MappedAttribute attribute,
            List<MappedAttribute> all,
            SessionFactoryImplementor factory) {
        Definition definition = attribute.definition();
        Property property = requireNonNull(attribute.property());
        EntityPersister persister = attribute.persister(factory);
        ArgumentAttribute series = ArgumentAttribute.of(definition, ArgumentAttribute.Role.SERIES);
        String placeholder = definition.rows().placeholder();
        refuseIf(
                attribute.isId(),
                attribute,
                "a row needs its id before the commit, so afterCommit does not work here; put the number into another attribute");
        refuseIf(
                definition.settle() || !definition.key().isEmpty(),
                attribute,
                "afterCommit takes the key from the row, and always settles; remove key and settle");
        refuseIf(
                placeholder == null
                        && (definition.isPrimitive() || !property.getValue().isNullable()),
                attribute,
                "with afterCommit, a document commits without its number, so the attribute must allow NULL; use no primitive, and remove nullable = false, or name a placeholder");
        refuseIf(
                placeholder != null
                        && attribute.type() != IdType.STRING
                        && !(placeholder.matches("-?[0-9]{1,18}")
                                && attribute.type().holds(Long.parseLong(placeholder))),
                attribute,
                "the attribute is an integer, so its placeholder must be one too, such as \"0\"");
        refuseIf(
                !hasSimpleId(persister),
                attribute,
                "afterCommit requires an id of the type Long, Integer, String or UUID; add one, or use settle = true");
        refuseIf(
                requireNonNull(attribute.entity()).getJoinClosure().stream()
                        .anyMatch(join -> join.containsProperty(property)),
                attribute,
                "afterCommit does not work in a secondary table; move the column into the entity's own");
        refuseIf(
                series != null && !(series.path(persister).getValue() instanceof JdbcMapping),
                attribute,
                "with afterCommit, the series must be a single column, or an association to an entity with such an id");
        refuseIf(
                definition.sequence().hasTenant()
                        && attribute.tenantAttribute() == null
                        && !EntitySessions.hasDatabasePerTenant(factory),
                attribute,
                "the sequence's name contains {tenant}, but a committed row does not show its tenant; add a @TenantId attribute, or use series");
        refuseIf(
                all.stream()
                        .anyMatch(
                                other ->
                                        !other.equals(attribute)
                                                && other.definition().afterCommit()
                                                && other.entityNames()
                                                        .contains(persister.getEntityName())),
                attribute,
                "an entity can have only one attribute with afterCommit; remove the others");
    }

    private static void checkKeyColumn(
            MappedAttribute attribute, SessionFactoryImplementor factory) {
        MappedKey key = MappedKey.of(attribute);
        refuseIf(
                attribute.tables().stream().anyMatch(key::isMisplaced),
                attribute,
                "the key column "
                        + key.name()
                        + " is mapped in an embeddable, or in another table than the number; move that attribute into the entity that has the number");
        key.check(attribute, factory);
    }

    private static void checkKey(
            MappedAttribute attribute,
            List<MappedAttribute> all,
            SessionFactoryImplementor factory) {
        Definition definition = attribute.definition();
        if (hasGeneratedKey(attribute, factory)) {
            if (definition.when().isEmpty()) {
                Advice.generatedKey(definition);
            }
            for (MappedAttribute other : all) {
                refuseIf(
                        other.definition().sequence().equals(definition.sequence())
                                && other.isTopLevel()
                                && hasGeneratedKey(other, factory)
                                && mayHaveEqualIds(
                                        attribute.persister(factory), other.persister(factory)),
                        attribute,
                        "it shares its sequence with "
                                + other.definition().where()
                                + ", and both have their id as the key, so two documents would get one number; use afterCommit = true, or a @Version attribute, in place of key");
            }
        }
        refuseIf(
                definition.settle() && UniqueConstraints.areMissing(attribute, factory),
                attribute,
                "neither the number nor its key has a unique constraint, so two concurrent transactions with one key could commit the same number. Add the constraint to the table, or use afterCommit = true. If the database enforces it in another way, declare it with @Column(unique = true)");
    }

    private static boolean hasGeneratedKey(
            MappedAttribute attribute, SessionFactoryImplementor factory) {
        EntityPersister entity = attribute.persister(factory);
        String key = attribute.definition().key();
        return key.equals(entity.getIdentifierPropertyName())
                && (AnnotatedMember.annotation(entity.getMappedClass(), key, GeneratedValue.class)
                                != null
                        || (idSequence(entity) != null
                                && requireNonNull(idSequence(entity)).key().isEmpty()));
    }

    private static @Nullable NextvalSequence idSequence(EntityPersister entity) {
        return AnnotatedMember.annotation(
                entity.getMappedClass(), entity.getIdentifierPropertyName(), NextvalSequence.class);
    }

    private static boolean mayHaveEqualIds(EntityPersister one, EntityPersister other) {
        NextvalSequence ids = idSequence(one);
        return !one.getRootEntityName().equals(other.getRootEntityName())
                && (ids == null || !ids.equals(idSequence(other)))
                && Stream.of(one, other)
                        .allMatch(
                                each ->
                                        Number.class.isAssignableFrom(
                                                each.getIdentifierType().getReturnedClass()));
    }

    private static void refuseIf(boolean broken, MappedAttribute attribute, String problem) {
        if (broken) {
            throw new MappingException(attribute.definition().where() + ": " + problem);
        }
    }
}
