package io.nextval.hibernate.mapping;

import org.hibernate.HibernateException;
import org.hibernate.MappingException;

import java.lang.reflect.AccessibleObject;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.util.Collection;
import java.util.Comparator;
import java.util.Optional;

/** Reads the attribute or method that {@code NextvalSequence.when} names. Thread-safe. */
public final class Finality {
    private final Member member;
    private final boolean isBoolean;

    /**
     * @throws MappingException if the entity has no such member, or its value cannot say "draft"
     */
    public Finality(Definition definition, Class<?> entity) {
        String subject = definition.where() + ": when = \"" + definition.when() + '"';
        // A getter before its field, since it loads a lazy attribute.
        member =
                AnnotatedMember.declaring(entity, definition.when()).stream()
                        .min(Comparator.comparing(each -> each instanceof Field))
                        .orElseThrow(
                                () ->
                                        new MappingException(
                                                subject
                                                        + " is neither a field of "
                                                        + entity.getName()
                                                        + " nor a method without parameters"));
        Class<?> type = Definition.type(member);
        isBoolean = type == boolean.class || type == Boolean.class;
        if (!isBoolean
                && (type.isPrimitive()
                        || type.isEnum()
                        || type == String.class
                        || type == Optional.class
                        || Collection.class.isAssignableFrom(type))) {
            throw new MappingException(
                    subject
                            + " has the type "
                            + type.getSimpleName()
                            + ", whose value does not show a draft; name a boolean, a method such as isFinal(), or a date that is null in a draft");
        }
        ((AccessibleObject) member).setAccessible(true);
    }

    public boolean isBoolean() {
        return isBoolean;
    }

    public boolean isFinal(Object entity) {
        try {
            Object value =
                    member instanceof Field field
                            ? field.get(entity)
                            : ((Method) member).invoke(entity);
            return isBoolean ? Boolean.TRUE.equals(value) : value != null;
        } catch (IllegalAccessException | InvocationTargetException e) {
            throw new HibernateException(
                    "could not read " + Definition.where(member),
                    e instanceof InvocationTargetException ? e.getCause() : e);
        }
    }
}
