package io.nextval.routing.handler;

import io.nextval.routing.url.GlobalSequences;
import io.nextval.routing.url.RoutingErrors;

import org.jspecify.annotations.Nullable;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.SQLException;
import java.sql.Wrapper;
import java.util.Objects;

/**
 * The base of the JDBC proxies. Subclasses delegate the methods that they do not handle to the
 * wrapped object, and pass on its errors unchanged.
 */
abstract class Handler implements InvocationHandler {
    private static final ClassLoader LOADER = Handler.class.getClassLoader();

    /** Returns the wrapped object. */
    abstract Object real();

    /** Handles any method except those of Object and Wrapper. */
    abstract @Nullable Object handle(Object proxy, Method method, Object @Nullable [] args)
            throws Throwable;

    @Override
    public final @Nullable Object invoke(Object proxy, Method method, Object @Nullable [] args)
            throws Throwable {
        return switch (method.getName()) {
            case "unwrap" -> unwrap(proxy, first(args));
            case "isWrapperFor" -> isWrapperFor(proxy, first(args));
            case "equals" -> proxy == first(args);
            case "hashCode" -> System.identityHashCode(proxy);
            case "toString" -> "Nextval: " + real();
            default -> handle(proxy, method, args);
        };
    }

    static <T> T proxy(Class<T> type, Handler handler) {
        return type.cast(Proxy.newProxyInstance(LOADER, new Class<?>[] {type}, handler));
    }

    static @Nullable Object call(Object target, Method method, Object @Nullable [] args)
            throws Throwable {
        try {
            return method.invoke(target, args);
        } catch (InvocationTargetException e) {
            throw e.getCause() == null ? e : e.getCause();
        }
    }

    /** Invokes a method that never returns null. */
    static <T> T made(Class<T> type, Object target, Method method, Object @Nullable [] args)
            throws Throwable {
        return type.cast(Objects.requireNonNull(call(target, method, args)));
    }

    static @Nullable Object first(Object @Nullable [] args) {
        return args == null || args.length == 0 ? null : args[0];
    }

    private Object unwrap(Object proxy, @Nullable Object wanted) throws SQLException {
        if (!(wanted instanceof Class<?> type)) {
            throw RoutingErrors.badArgument("the class to unwrap is null");
        }
        if (type.isInstance(proxy)) {
            return proxy;
        }
        if (type == GlobalSequences.class && type.isInstance(this)) {
            return this;
        }
        Object real = real();
        return type.isInstance(real) ? real : ((Wrapper) real).unwrap(type);
    }

    private boolean isWrapperFor(Object proxy, @Nullable Object wanted) throws SQLException {
        if (!(wanted instanceof Class<?> type)) {
            return false;
        }
        return type.isInstance(proxy)
                || (type == GlobalSequences.class && type.isInstance(this))
                || type.isInstance(real())
                || ((Wrapper) real()).isWrapperFor(type);
    }
}
