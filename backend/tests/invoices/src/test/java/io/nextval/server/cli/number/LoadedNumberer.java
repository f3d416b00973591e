package io.nextval.server.cli.number;

import io.nextval.jdbc.DocumentNumberer;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import javax.sql.DataSource;

/**
 * A {@link DocumentNumberer} of any release for the table {@code invoice}, called by reflection
 * because each release has its own class loader. Thread-safe.
 */
public final class LoadedNumberer {
    private final Set<String> heard = ConcurrentHashMap.newKeySet();
    private final Object numberer;

    /** Takes further settings by the names of the builder's methods. */
    public LoadedNumberer(
            ClassLoader driver,
            DataSource database,
            String url,
            String sequence,
            Map<String, String> settings)
            throws ReflectiveOperationException {
        Class<?> listener = driver.loadClass(DocumentNumberer.Listener.class.getName());
        InvocationHandler handler =
                (proxy, method, args) -> {
                    if (method.getDeclaringClass() == Object.class) {
                        return method.invoke(this, args);
                    }
                    return heard.add(call(args[0], "id") + "|" + call(args[0], "number"));
                };
        Object builder =
                driver.loadClass(DocumentNumberer.class.getName())
                        .getMethod("of", DataSource.class, String.class, String.class, String.class)
                        .invoke(null, database, "invoice", "id", "code");
        call(builder, "series", "tenant");
        call(builder, "date", "issued_on");
        for (Map.Entry<String, String> each : settings.entrySet()) {
            call(builder, each.getKey(), each.getValue());
        }
        call(builder, "searchInterval", Duration.ofSeconds(1));
        call(
                builder,
                "listener",
                Proxy.newProxyInstance(driver, new Class<?>[] {listener}, handler));
        numberer = call(builder, "start", url, sequence);
    }

    /** The documents that its listener has got, each as {@code id|number}. */
    public Set<String> heard() {
        return heard;
    }

    public void committed(long id) throws ReflectiveOperationException {
        call(numberer, "committed", id);
    }

    void await(long id, Duration timeout) throws ReflectiveOperationException {
        call(numberer, "await", id, timeout);
    }

    public void close() throws ReflectiveOperationException {
        call(numberer, "close");
    }

    private static Object call(Object target, String name, Object... args)
            throws ReflectiveOperationException {
        for (Method method : target.getClass().getMethods()) {
            if (method.getName().equals(name) && method.getParameterCount() == args.length) {
                return method.invoke(target, args);
            }
        }
        throw new NoSuchMethodException(target.getClass().getName() + "." + name);
    }
}
