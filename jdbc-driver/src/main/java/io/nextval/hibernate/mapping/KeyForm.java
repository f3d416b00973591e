package io.nextval.hibernate.mapping;

import io.nextval.jdbc.values.Parameters;

import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.hibernate.engine.spi.SharedSessionContractImplementor;
import org.hibernate.persister.entity.EntityPersister;
import org.hibernate.proxy.HibernateProxy;
import org.hibernate.type.CompositeType;
import org.hibernate.type.EntityType;
import org.hibernate.type.Type;
import org.jspecify.annotations.Nullable;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import java.util.Calendar;
import java.util.Collection;
import java.util.Date;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

/**
 * Turns the values of one mapped type into the text of a key, a series or a date. The text depends
 * on the value alone: not on the object's identity, on the JVM or on its time zone. Immutable.
 */
@FunctionalInterface
public interface KeyForm {
    /** Returns the text, or null if the value needs the id of an entity that has none yet. */
    @Nullable String text(Object value, SharedSessionContractImplementor session);

    /** Returns the form for a type, or null if the type has no stable text. */
    static @Nullable KeyForm of(Type type, SessionFactoryImplementor factory) {
        if (type.isAnyType() || type.isCollectionType()) {
            return null;
        } else if (type instanceof EntityType association) {
            return ofId(
                    factory.getMappingMetamodel()
                            .getEntityDescriptor(association.getAssociatedEntityName()));
        } else if (type.getReturnedClass() == byte[].class) {
            return (value, session) -> Parameters.text((byte[]) value);
        }
        return hasStableText(type.getReturnedClass(), new HashSet<>())
                ? (value, session) -> value.toString()
                : null;
    }

    /** Returns the form that gives an entity's id; a lazy proxy stays uninitialised. */
    static @Nullable KeyForm ofId(EntityPersister entity) {
        KeyForm idForm = ofIdValue(entity);
        if (idForm == null) {
            return null;
        }
        return (value, session) -> {
            Object id =
                    value instanceof HibernateProxy proxy
                            ? proxy.getHibernateLazyInitializer().getInternalIdentifier()
                            : assignedId(value, session);
            return id == null ? null : idForm.text(id, session);
        };
    }

    /**
     * Returns the string, integer or UUID with this text; null for other types, or if there is
     * none.
     */
    static @Nullable Object value(Class<?> type, String text) {
        try {
            return type == String.class
                    ? text
                    : type == Long.class
                            ? (Object) Long.valueOf(text)
                            : type == Integer.class
                                    ? (Object) Integer.valueOf(text)
                                    : type == UUID.class ? UUID.fromString(text) : null;
        } catch (IllegalArgumentException e) {
            return null;
        }
    }

    private static @Nullable KeyForm ofIdValue(EntityPersister entity) {
        Type type = entity.getIdentifierType();
        if (!(type instanceof CompositeType parts)
                || !type.getReturnedClass().isAssignableFrom(entity.getMappedClass())) {
            return of(type, entity.getFactory());
        }
        // Without an id class the entity is its own id, as with @Id on an association.
        KeyForm part =
                parts.getSubtypes().length == 1
                        ? of(parts.getSubtypes()[0], entity.getFactory())
                        : null;
        if (part == null) {
            return null;
        }
        return (id, session) -> {
            Object value = parts.getPropertyValues(id)[0];
            return value == null ? null : part.text(value, session);
        };
    }

    /** A primitive id is 0 until it is generated; as a key, 0 would give all rows one number. */
    private static @Nullable Object assignedId(
            Object entity, SharedSessionContractImplementor session) {
        EntityPersister persister = session.getEntityPersister(null, entity);
        Object id = persister.getIdentifier(entity, session);
        boolean unsaved =
                id instanceof Number number
                        && number.longValue() == 0
                        && Boolean.TRUE.equals(persister.isTransient(entity, session));
        return unsaved ? null : id;
    }

    private static boolean hasStableText(Class<?> type, Set<Class<?>> seen) {
        if (type.isPrimitive()
                || !seen.add(type)
                || type == java.sql.Date.class
                || type == java.sql.Time.class) {
            return true;
        }
        // The text of a Date or a Calendar depends on the JVM's time zone.
        for (Class<?> unstable :
                new Class<?>[] {Date.class, Calendar.class, Collection.class, Map.class}) {
            if (unstable.isAssignableFrom(type)) {
                return false;
            }
        }
        Method toString;
        try {
            toString = type.getMethod("toString");
        } catch (NoSuchMethodException e) {
            return false; // an interface that promises no text
        }
        // The compiler makes a record's toString final, and it prints each component.
        if (type.isRecord() && Modifier.isFinal(toString.getModifiers())) {
            for (RecordComponent component : type.getRecordComponents()) {
                if (!hasStableText(component.getType(), seen)) {
                    return false;
                }
            }
        }
        return toString.getDeclaringClass() != Object.class;
    }
}
