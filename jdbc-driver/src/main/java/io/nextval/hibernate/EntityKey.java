package io.nextval.hibernate;

import org.hibernate.HibernateException;
import org.hibernate.MappingException;
import org.hibernate.engine.spi.SharedSessionContractImplementor;
import org.hibernate.persister.entity.EntityPersister;
import org.hibernate.type.Type;
import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** The attribute of an entity whose value is the idempotency key of its number. Any thread. */
final class EntityKey {
    private final String where;
    private final String attribute;

    /** By entity name: subclasses share the generator of an id. */
    private final Map<String, KeyForm> forms = new ConcurrentHashMap<>();

    private EntityKey(String where, String attribute) {
        this.where = where;
        this.attribute = attribute;
    }

    /** Returns null if the annotation names no key. */
    static @Nullable EntityKey of(Definition definition) {
        return definition.key().isEmpty()
                ? null
                : new EntityKey(definition.where(), definition.key());
    }

    /**
     * Returns how the entity's key becomes text.
     *
     * @throws MappingException if the entity has no such attribute, or its type has no stable text
     */
    KeyForm form(EntityPersister entity) {
        Type type = isId(entity) ? entity.getIdentifierType() : propertyType(entity);
        KeyForm form = isId(entity) ? KeyForm.ofId(entity) : KeyForm.of(type, entity.getFactory());
        if (form == null) {
            throw new MappingException(
                    where
                            + ": the key \""
                            + attribute
                            + "\" has the type "
                            + type.getReturnedClass().getTypeName()
                            + (type.isEntityType() ? ", whose id" : ", which")
                            + " has no stable text form, so a retry could get a second number. Use a"
                            + " String, a number, a UUID, byte[], a java.time type, or a class whose"
                            + " toString() depends only on its value");
        }
        return form;
    }

    private boolean isId(EntityPersister entity) {
        return attribute.equals(entity.getIdentifierPropertyName());
    }

    private Type propertyType(EntityPersister entity) {
        int index = List.of(entity.getPropertyNames()).indexOf(attribute);
        if (index < 0) {
            throw new MappingException(
                    where
                            + ": the key \""
                            + attribute
                            + "\" is not an attribute of "
                            + entity.getEntityName());
        }
        return entity.getPropertyTypes()[index];
    }

    /** Returns the key of an entity that is about to be inserted. */
    String of(SharedSessionContractImplementor session, Object entity) {
        EntityPersister persister = session.getEntityPersister(null, entity);
        KeyForm form = forms.computeIfAbsent(persister.getEntityName(), name -> form(persister));
        Object value = isId(persister) ? entity : persister.getPropertyValue(entity, attribute);
        String key = value == null ? null : form.text(value, session);
        if (key == null) {
            throw new HibernateException(
                    where
                            + ": the key attribute \""
                            + attribute
                            + "\" "
                            + (value == null
                                    ? "must not be null"
                                    : isId(persister)
                                            ? "must not be null or unassigned; use an id that is known before the insert"
                                            : "refers to an entity that has no"
                                                    + " id yet; persist that entity"
                                                    + " first"));
        }
        return key;
    }
}
