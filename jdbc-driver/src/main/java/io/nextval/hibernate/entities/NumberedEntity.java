package io.nextval.hibernate.entities;

import io.nextval.hibernate.mapping.Definition;
import io.nextval.hibernate.mapping.WeakIdentityMap;

import org.hibernate.HibernateException;
import org.hibernate.MappingException;
import org.hibernate.Version;
import org.hibernate.mapping.Component;
import org.hibernate.mapping.PersistentClass;
import org.hibernate.mapping.Property;
import org.hibernate.persister.entity.EntityPersister;
import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The attributes of one entity class, other than its id, that have {@code NextvalSequence}, and the
 * rules that keep them equal to their columns. {@link NumberListeners} applies the rules.
 * Thread-safe.
 *
 * <p>Hibernate writes a row from a state, an array that it copied from the entity earlier: at
 * {@code persist} for the INSERT, and at the start of the flush for an UPDATE. The number is drawn
 * later, when the INSERT runs. Without these rules, the INSERT would miss a value that was assigned
 * after {@code persist}, and an UPDATE in the same flush would erase the number. From version 7 on,
 * Hibernate also leaves a generated attribute out of every UPDATE, together with the embeddable
 * that contains it, and ignores changes to them without an error.
 */
final class NumberedEntity {
    private record Numbered(AttributePath path, Definition definition, boolean isUpdatable) {}

    /** Whether an upsert that inserts the row leaves out the columns that are not updatable. */
    private static final boolean UPSERT_OMITS_COLUMNS =
            Version.getVersionString().matches("(6|7\\.[0-3])\\..*");

    private final EntityPersister persister;
    private final boolean isDynamicUpdate;
    private final WeakIdentityMap<Object> awaited;
    private final List<Numbered> numbers = new ArrayList<>();

    /**
     * Finds the numbers of an entity.
     *
     * @param awaited the numbers that objects have got from their rows after the commit
     * @throws MappingException if the INSERT would leave one out, or an UPDATE another attribute
     */
    NumberedEntity(
            PersistentClass entity,
            EntityPersister persister,
            Map<Property, Definition> definitions,
            WeakIdentityMap<Object> awaited) {
        this.persister = persister;
        this.awaited = awaited;
        this.isDynamicUpdate = entity.useDynamicUpdate();
        for (Property each : entity.getPropertyClosure()) {
            if (!each.isSynthetic() && hasNumber(each, definitions)) {
                add(each, List.of(), definitions);
            }
        }
    }

    boolean isEmpty() {
        return numbers.isEmpty();
    }

    /** Makes the INSERT use the values that the entity has now. */
    void beforeInsert(Object entity, @Nullable Object[] state) {
        numbers.forEach(number -> number.path().copyToState(entity, state));
    }

    /** Makes the UPDATE use the numbers that were drawn since its state was copied. */
    void beforeUpdate(Object entity, @Nullable Object[] state) {
        for (Numbered number : numbers) {
            AttributePath path = number.path();
            if (path.isLoadedIn(state)
                    && number.definition().isUnset(path.inState(state))
                    && !number.definition().isUnset(path.inEntity(entity))) {
                path.copyToState(entity, state);
            }
        }
    }

    /** Rejects an upsert that could store the row without its number. */
    void beforeUpsert(Object entity) {
        for (Numbered number : numbers) {
            if (number.definition().isUnset(number.path().inEntity(entity))) {
                throw new HibernateException(
                        number.definition().where()
                                + " is not set, and upsert does not draw a number, because the row"
                                + " may have one already; use insert for a new entity, or set the"
                                + " attribute");
            }
            if (UPSERT_OMITS_COLUMNS && !number.isUpdatable()) {
                throw new HibernateException(
                        number.definition().where()
                                + " is not updatable, so upsert would store a new row without its"
                                + " number; use insert or update, or Hibernate 7.4 or later");
            }
        }
    }

    /**
     * Takes back from the state what a dynamic UPDATE did not write. Hibernate does not notice that
     * {@code @PreUpdate} has changed an embeddable, but would then take it for stored.
     */
    void afterUpdate(@Nullable Object[] state, @Nullable Object[] before, int[] dirty) {
        if (isDynamicUpdate) {
            numbers.forEach(number -> number.path().revertUnlessIn(dirty, state, before));
        }
    }

    /** Prepares a state that was written for the comparison with later values of the entity. */
    void afterWrite(@Nullable Object[] state) {
        numbers.forEach(number -> number.path().unshare(state));
    }

    /** Returns a state with only the numbers, which has no reference to the entity. */
    @Nullable Object[] numbersOf(Object entity) {
        @Nullable Object[] state = new Object[persister.getPropertyNames().length];
        numbers.forEach(number -> number.path().copyValueToState(entity, state));
        return state;
    }

    /** Gives the entity each stored number that it lacks. */
    void restoreMissing(Object entity, @Nullable Object[] stored) {
        for (Numbered number : numbers) {
            if (differs(number, entity, stored)) {
                restoreIfMissing(number, entity, stored);
            }
        }
    }

    /**
     * Handles the changes that no UPDATE will store: restores a number that was cleared, and
     * rejects any other change.
     */
    void checkNotUpdatable(Object entity, @Nullable Object[] stored) {
        for (Numbered number : numbers) {
            if ((!number.isUpdatable() || number.definition().isFixed())
                    && differs(number, entity, stored)) {
                restoreIfMissing(number, entity, stored);
                if (differs(number, entity, stored)) {
                    throw new HibernateException(
                            change(number, entity, stored)
                                    + (number.definition().isFixed()
                                            ? ", but with settle, when or afterCommit, only Nextval assigns the number after the insert"
                                            : ", but Hibernate does not update this column; assign the"
                                                    + " number before the entity is inserted, or change it with"
                                                    + " an HQL or SQL UPDATE"));
                }
            }
        }
    }

    /** Describes a number of the entity that is not the stored one; null if there is none. */
    @Nullable String difference(Object entity, @Nullable Object[] stored) {
        for (Numbered number : numbers) {
            if (differs(number, entity, stored)) {
                return change(number, entity, stored);
            }
        }
        return null;
    }

    private boolean differs(Numbered number, Object entity, @Nullable Object[] stored) {
        AttributePath path = number.path();
        if (!path.isLoadedIn(stored)) {
            return false;
        }
        Object before = path.inState(stored);
        Object now = path.inEntity(entity);
        return !path.areEqual(before, now)
                && !(number.definition().isUnset(before)
                        && number.definition().afterCommit()
                        && path.areEqual(awaited.get(entity), now))
                && !(number.definition().isUnset(before) && number.definition().isUnset(now));
    }

    private static void restoreIfMissing(
            Numbered number, Object entity, @Nullable Object[] stored) {
        if (number.definition().isUnset(number.path().inEntity(entity))) {
            number.path().copyToEntity(stored, entity);
        }
    }

    private static String change(Numbered number, Object entity, @Nullable Object[] stored) {
        return number.definition().where()
                + " was changed from "
                + number.path().inState(stored)
                + " to "
                + number.path().inEntity(entity);
    }

    private static boolean hasNumber(Property property, Map<Property, Definition> definitions) {
        return definitions.containsKey(property)
                || (property.getValue() instanceof Component embeddable
                        && embeddable.getProperties().stream()
                                .anyMatch(each -> hasNumber(each, definitions)));
    }

    private void add(
            Property property, List<String> parents, Map<Property, Definition> definitions) {
        List<String> names =
                Stream.concat(parents.stream(), Stream.of(property.getName())).toList();
        if (property.getValue() instanceof Component embeddable) {
            embeddable.getProperties().forEach(each -> add(each, names, definitions));
            return;
        }
        AttributePath path = new AttributePath(persister, names);
        Definition definition = definitions.get(property);
        boolean isColumnUpdatable = property.getValue().hasAnyUpdatableColumns();
        if (definition == null) {
            if (isColumnUpdatable && persister.isMutable() && !path.isInUpdates()) {
                throw new MappingException(
                        path
                                + " shares an embeddable with an attribute that has @NextvalSequence, so Hibernate would lose its changes. Move one of the two attributes out of the embeddable. If it never changes, give it @Column(updatable = false)");
            }
        } else if (property.getValue().hasAnyInsertableColumns()) {
            numbers.add(new Numbered(path, definition, isColumnUpdatable && path.isInUpdates()));
        } else {
            throw new MappingException(
                    definition.where()
                            + " has @NextvalSequence, but its column is not insertable, so the"
                            + " number would not be stored; remove insertable = false");
        }
    }
}
