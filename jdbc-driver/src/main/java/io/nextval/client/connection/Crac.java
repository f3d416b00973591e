package io.nextval.client.connection;

import static java.util.Objects.requireNonNull;

import org.jspecify.annotations.Nullable;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** Listens to the CRaC API by reflection, because the driver has no dependencies. Thread-safe. */
final class Crac implements InvocationHandler {
    /** CRaC holds its listeners weakly. */
    private static final List<Object> LISTENERS = new CopyOnWriteArrayList<>();

    private final Runnable beforeCheckpoint;
    private final Runnable afterRestore;

    private Crac(Runnable beforeCheckpoint, Runnable afterRestore) {
        this.beforeCheckpoint = beforeCheckpoint;
        this.afterRestore = afterRestore;
    }

    /**
     * Registers with each API that is present, so an event may be announced twice. {@code
     * afterRestore} also runs after a checkpoint that has failed.
     */
    static void listen(Runnable beforeCheckpoint, Runnable afterRestore) {
        Crac handler = new Crac(beforeCheckpoint, afterRestore);
        handler.register("org.crac.");
        handler.register("jdk.crac.");
    }

    private void register(String api) {
        try {
            Class<?> resource = Class.forName(api + "Resource");
            Object listener =
                    Proxy.newProxyInstance(
                            resource.getClassLoader(), new Class<?>[] {resource}, this);
            Object context = Class.forName(api + "Core").getMethod("getGlobalContext").invoke(null);
            Class.forName(api + "Context")
                    .getMethod("register", resource)
                    .invoke(context, listener);
            LISTENERS.add(listener);
        } catch (ReflectiveOperationException | LinkageError | RuntimeException e) {
            // This JVM does not have the API.
        }
    }

    @Override
    public @Nullable Object invoke(Object listener, Method method, Object @Nullable [] arguments) {
        return switch (method.getName()) {
            case "equals" -> listener == requireNonNull(arguments)[0];
            case "hashCode" -> System.identityHashCode(listener);
            case "toString" -> "the Nextval driver";
            case "beforeCheckpoint" -> {
                beforeCheckpoint.run();
                yield null;
            }
            default -> {
                afterRestore.run();
                yield null;
            }
        };
    }
}
