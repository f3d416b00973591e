package io.nextval.server.soak.testbed;

import java.lang.reflect.Field;
import java.util.Objects;

/** Reaches private state, for the faults that copy or damage a process's memory. */
final class Internals {
    private Internals() {}

    /** Follows the named fields, one after the other. */
    static Object get(Object from, String... path) throws ReflectiveOperationException {
        Object value = from;
        for (String name : path) {
            value = Objects.requireNonNull(field(value.getClass(), name).get(value), name);
        }
        return value;
    }

    static Field field(Class<?> type, String name) throws NoSuchFieldException {
        Field field = type.getDeclaredField(name);
        field.setAccessible(true);
        return field;
    }
}
