package io.nextval.hibernate.mapping;

import io.nextval.hibernate.NextvalSequence;

import jakarta.persistence.Id;

import org.hibernate.mapping.Collection;
import org.hibernate.mapping.Component;
import org.hibernate.mapping.PersistentClass;
import org.hibernate.mapping.Property;
import org.hibernate.mapping.Value;
import org.jspecify.annotations.Nullable;

import java.lang.annotation.Annotation;
import java.lang.reflect.AccessibleObject;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Member;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A field or method with the annotation, in a class that is mapped, whether or not Hibernate looks
 * for it there.
 */
public record AnnotatedMember(String where, boolean isId) {
    public static Set<AnnotatedMember> of(Iterable<PersistentClass> entities) {
        Set<Class<?>> classes = new HashSet<>();
        for (PersistentClass entity : entities) {
            add(entity.getMappedClass(), classes);
            add(entity.getIdentifier(), classes);
            for (Property each : entity.getPropertyClosure()) {
                add(each.getValue(), classes);
            }
        }
        Set<AnnotatedMember> members = new LinkedHashSet<>();
        for (Class<?> each : classes) {
            Stream.concat(
                            Arrays.stream(each.getDeclaredFields()),
                            Arrays.stream(each.getDeclaredMethods()))
                    .filter(member -> member.isAnnotationPresent(NextvalSequence.class))
                    .map(AnnotatedMember::of)
                    .forEach(members::add);
        }
        return members;
    }

    /** Returns the fields and getters of an attribute, in a class and its superclasses. */
    static List<Member> declaring(Class<?> type, String attribute) {
        Set<Class<?>> classes = new LinkedHashSet<>();
        add(type, classes);
        return classes.stream()
                .flatMap(
                        each ->
                                Stream.<Member>concat(
                                        Arrays.stream(each.getDeclaredFields()),
                                        Arrays.stream(each.getDeclaredMethods())
                                                .filter(method -> method.getParameterCount() == 0)))
                .filter(
                        member ->
                                member.getName().equals(attribute)
                                        || attribute(member.getName()).equals(attribute))
                .toList();
    }

    /** The annotation on the field or the getter of an attribute; null if neither has it. */
    public static <A extends Annotation> @Nullable A annotation(
            Class<?> type, String attribute, Class<A> annotation) {
        return declaring(type, attribute).stream()
                .map(member -> ((AnnotatedElement) member).getAnnotation(annotation))
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
    }

    /** Whether it is the attribute of the definition: its field, or its getter. */
    public boolean isOf(Definition definition) {
        return attribute(where).equals(attribute(definition.where()));
    }

    private static AnnotatedMember of(AccessibleObject member) {
        return new AnnotatedMember(
                Definition.where((Member) member), member.isAnnotationPresent(Id.class));
    }

    private static void add(@Nullable Value value, Set<Class<?>> classes) {
        if (value instanceof Collection collection) {
            add(collection.getElement(), classes);
        } else if (value instanceof Component component) {
            add(component.isDynamic() ? null : component.getComponentClass(), classes);
            for (Property each : component.getProperties()) {
                add(each.getValue(), classes);
            }
        }
    }

    private static void add(@Nullable Class<?> type, Set<Class<?>> classes) {
        for (Class<?> each = type; each != null && each != Object.class; ) {
            classes.add(each);
            each = each.getSuperclass();
        }
    }

    private static String attribute(String where) {
        int begin = where.lastIndexOf('.') + 1;
        for (String prefix : new String[] {"get", "is"}) {
            int first = begin + prefix.length();
            if (where.startsWith(prefix, begin)
                    && first < where.length()
                    && Character.isUpperCase(where.charAt(first))) {
                return where.substring(0, begin)
                        + Character.toLowerCase(where.charAt(first))
                        + where.substring(first + 1);
            }
        }
        return where;
    }
}
