package io.nextval.client.calls;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.runtime.ObjectMethods;
import java.util.List;

/**
 * Works around a class loader leak in Java 17. {@link ObjectMethods} links the generated methods of
 * records through static method handles, each of which strongly caches the last type that it was
 * adapted to. Linking the same methods for a class of the JDK evicts the driver's types.
 */
final class RecordMethodCaches {
    private RecordMethodCaches() {}

    static void evict() {
        if (Runtime.version().feature() > 17) {
            return;
        }
        try {
            for (String method : List.of("equals", "hashCode", "toString")) {
                var unused =
                        ObjectMethods.bootstrap(
                                MethodHandles.lookup(),
                                method,
                                MethodHandle.class,
                                String.class,
                                "value",
                                MethodHandles.identity(String.class));
            }
        } catch (Throwable e) {
            // The class loader then stays until the JVM links another record.
        }
    }
}
