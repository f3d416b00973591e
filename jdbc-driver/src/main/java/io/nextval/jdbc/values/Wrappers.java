package io.nextval.jdbc.values;

import org.jspecify.annotations.Nullable;

import java.sql.SQLException;

/** {@link java.sql.Wrapper} for objects that wrap nothing but themselves. */
public final class Wrappers {
    private Wrappers() {}

    public static <T> T unwrap(Object self, @Nullable Class<T> type) throws SQLException {
        if (type == null) {
            throw Errors.missing("the class to unwrap");
        }
        if (type.isInstance(self)) {
            return type.cast(self);
        }
        throw Errors.badArgument(
                self.getClass().getName() + " is not a wrapper for " + type.getName());
    }

    public static boolean isWrapper(Object self, @Nullable Class<?> type) {
        return type != null && type.isInstance(self);
    }
}
