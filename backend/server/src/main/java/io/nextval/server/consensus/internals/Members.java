package io.nextval.server.consensus.internals;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.util.ArrayList;
import java.util.List;

/**
 * Resolves non-public members by name and full type. A failed lookup does not throw, so that the
 * start-up check can list everything that is missing. Used while {@link RatisInternals} is
 * initialized.
 */
final class Members {
    /** Stands for a missing member. A node that has one does not start, so it is never called. */
    private static final MethodHandle ABSENT = MethodHandles.zero(void.class);

    private final List<String> missing = new ArrayList<>();

    private interface Search {
        MethodHandle in(MethodHandles.Lookup lookup) throws ReflectiveOperationException;
    }

    List<String> missing() {
        return List.copyOf(missing);
    }

    /** A class, by its name below {@code org.apache.ratis}. */
    Class<?> type(String name) {
        try {
            return Class.forName("org.apache.ratis." + name, false, Members.class.getClassLoader());
        } catch (ClassNotFoundException | LinkageError e) {
            missing.add(name);
            return Members.class;
        }
    }

    MethodHandle method(Class<?> owner, Class<?> result, String name, Class<?>... parameters) {
        return find(
                owner,
                name,
                in -> in.findVirtual(owner, name, MethodType.methodType(result, parameters)));
    }

    MethodHandle constructor(Class<?> owner, Class<?>... parameters) {
        return find(
                owner,
                "<init>",
                in -> in.findConstructor(owner, MethodType.methodType(void.class, parameters)));
    }

    MethodHandle getter(Class<?> owner, Class<?> type, String name) {
        return find(owner, name, in -> in.findGetter(owner, name, type));
    }

    MethodHandle setter(Class<?> owner, Class<?> type, String name) {
        return find(owner, name, in -> in.findSetter(owner, name, type));
    }

    /** The getter of an enum constant. */
    MethodHandle constant(Class<?> owner, String name) {
        return find(owner, name, in -> in.findStaticGetter(owner, name, owner));
    }

    private MethodHandle find(Class<?> owner, String name, Search search) {
        try {
            return search.in(MethodHandles.privateLookupIn(owner, MethodHandles.lookup()));
        } catch (ReflectiveOperationException | LinkageError e) {
            missing.add(owner.getSimpleName() + "." + name);
            return ABSENT;
        }
    }
}
