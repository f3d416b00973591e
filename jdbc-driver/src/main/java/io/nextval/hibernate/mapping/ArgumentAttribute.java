package io.nextval.hibernate.mapping;

import org.hibernate.HibernateException;
import org.hibernate.MappingException;
import org.hibernate.annotations.TenantId;
import org.hibernate.engine.spi.SharedSessionContractImplementor;
import org.hibernate.persister.entity.EntityPersister;
import org.hibernate.type.EntityType;
import org.hibernate.type.Type;
import org.jspecify.annotations.Nullable;

import java.lang.reflect.Member;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** An attribute of an entity whose value is the key, series or date of its number. Thread-safe. */
public final class ArgumentAttribute {
    /** The argument of a draw that an attribute supplies. */
    public enum Role {
        KEY("key"),
        SERIES("series"),
        DATE("on_date");

        private final String argument;

        Role(String argument) {
            this.argument = argument;
        }

        /** The argument's name in SQL. */
        public String argument() {
            return argument;
        }

        /** The name of the annotation's element. */
        public String element() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    private record Mapping(KeyForm form, boolean isTenantId) {}

    private final Definition definition;
    private final String where;
    private final Role role;
    private final String attribute;

    /** By entity name: subclasses share the generator of an id. */
    private final Map<String, Mapping> mappings = new ConcurrentHashMap<>();

    private ArgumentAttribute(Definition definition, Role role, String attribute) {
        this.definition = definition;
        this.where = definition.where();
        this.role = role;
        this.attribute = attribute;
    }

    /** Returns the attributes that the annotation names. */
    public static List<ArgumentAttribute> of(Definition definition) {
        List<ArgumentAttribute> named = new ArrayList<>();
        for (Role role : Role.values()) {
            String attribute =
                    switch (role) {
                        case KEY -> definition.key();
                        case SERIES -> definition.series();
                        case DATE -> definition.date();
                    };
            if (!attribute.isEmpty()) {
                named.add(new ArgumentAttribute(definition, role, attribute));
            }
        }
        return List.copyOf(named);
    }

    /** Null if the annotation names no attribute for this role. */
    public static @Nullable ArgumentAttribute of(Definition definition, Role role) {
        return of(definition).stream().filter(each -> each.role == role).findFirst().orElse(null);
    }

    public Role role() {
        return role;
    }

    /**
     * Checks the mapping.
     *
     * @throws MappingException if the entity has no such attribute, or its type is unsuitable
     */
    public void check(EntityPersister entity) {
        Mapping unused = mapping(entity);
    }

    /**
     * Returns the HQL path of the attribute, and the value for which it has this text. Null unless
     * that is a string, an integer or a UUID, or an association with such an id.
     */
    public Map.@Nullable Entry<String, Object> condition(EntityPersister entity, String text) {
        Map.Entry<String, Type> path = path(entity);
        Object value = KeyForm.value(path.getValue().getReturnedClass(), text);
        return value == null ? null : Map.entry(path.getKey(), value);
    }

    /**
     * The HQL path and the type of the attribute, or of its target's id if it is an association.
     */
    public Map.Entry<String, Type> path(EntityPersister entity) {
        Type type = isId(entity) ? entity.getIdentifierType() : propertyType(entity);
        String path = attribute;
        if (type instanceof EntityType association) {
            EntityPersister target =
                    entity.getFactory()
                            .getMappingMetamodel()
                            .getEntityDescriptor(association.getAssociatedEntityName());
            type = target.getIdentifierType();
            path += "." + target.getIdentifierPropertyName();
        }
        return Map.entry(path, type);
    }

    public boolean isNull(SharedSessionContractImplementor session, Object entity) {
        EntityPersister persister = session.getEntityPersister(null, entity);
        return !isId(persister) && persister.getPropertyValue(entity, attribute) == null;
    }

    /** Returns the argument for an entity that is about to be inserted. */
    public String text(SharedSessionContractImplementor session, Object entity) {
        EntityPersister persister = session.getEntityPersister(null, entity);
        Mapping mapping =
                mappings.computeIfAbsent(persister.getEntityName(), name -> mapping(persister));
        Object value = isId(persister) ? entity : persister.getPropertyValue(entity, attribute);
        if (value == null && mapping.isTenantId()) {
            // Hibernate may fill the attribute only after it has generated the number.
            value = session.getTenantIdentifierValue();
        }
        String text = value == null ? null : mapping.form().text(value, session);
        if (text == null) {
            throw new HibernateException(
                    where
                            + ": the "
                            + role.element()
                            + " attribute \""
                            + attribute
                            + "\" "
                            + (value == null
                                    ? "must not be null"
                                    : isId(persister)
                                            ? "must not be null or unassigned; use an id that is known before the insert"
                                            : "refers to an entity that has no id yet; persist that entity first"));
        }
        return text;
    }

    private Mapping mapping(EntityPersister entity) {
        Type type = isId(entity) ? entity.getIdentifierType() : propertyType(entity);
        List<Member> members = AnnotatedMember.declaring(entity.getMappedClass(), attribute);
        if (role == Role.DATE) {
            checkIsDate(type, members);
            return new Mapping(
                    (value, session) ->
                            dateText(isId(entity) ? entity.getIdentifier(value, session) : value),
                    false);
        }
        KeyForm form = isId(entity) ? KeyForm.ofId(entity) : KeyForm.of(type, entity.getFactory());
        if (form == null) {
            throw new MappingException(
                    subject()
                            + " has the type "
                            + type.getReturnedClass().getTypeName()
                            + (type.isEntityType() ? ", whose id" : ", which")
                            + " has no stable text form, so "
                            + (role == Role.KEY
                                    ? "a retry could get a second number"
                                    : "one series could get several counters")
                            + ". Use a String, a number, a UUID, byte[], a java.time type, or a class whose"
                            + " toString() depends only on its value");
        }
        boolean isTenantId =
                role == Role.SERIES
                        && AnnotatedMember.annotation(
                                        entity.getMappedClass(), attribute, TenantId.class)
                                != null;
        return new Mapping(form, isTenantId);
    }

    /**
     * Hibernate's type does not tell java.sql.Date from java.util.Date, but the declaration does.
     */
    private void checkIsDate(Type type, List<Member> members) {
        Class<?> declared =
                members.isEmpty() ? type.getReturnedClass() : Definition.type(members.get(0));
        if (definition.afterCommit() && DateValues.isTimestamp(type.getReturnedClass())) {
            try {
                ZoneId unused = ZoneId.of(definition.options().timeZone());
            } catch (DateTimeException e) {
                throw new MappingException(
                        subject()
                                + " is a timestamp, whose day depends on a time zone; set timeZone to the sequence's TIME ZONE, such as \"Europe/Berlin\"");
            }
        } else if (type.getReturnedClass() != LocalDate.class && declared != java.sql.Date.class) {
            throw new MappingException(
                    subject()
                            + " has the type "
                            + declared.getTypeName()
                            + ", which does not identify one calendar day in every time zone; use a LocalDate or a java.sql.Date"
                            + (definition.afterCommit() ? ", or an Instant with timeZone" : ""));
        }
    }

    private static @Nullable String dateText(@Nullable Object date) {
        return date == null ? null : date.toString();
    }

    private boolean isId(EntityPersister entity) {
        return attribute.equals(entity.getIdentifierPropertyName());
    }

    private Type propertyType(EntityPersister entity) {
        int index = List.of(entity.getPropertyNames()).indexOf(attribute);
        if (index < 0) {
            throw new MappingException(
                    subject() + " is not an attribute of " + entity.getEntityName());
        }
        return entity.getPropertyTypes()[index];
    }

    private String subject() {
        return where + ": the " + role.element() + " \"" + attribute + '"';
    }
}
