package io.nextval.integrations;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.util.concurrent.atomic.AtomicBoolean;

/** Runs actions between the real JDBC calls of a data source. */
public final class Interruptions {
    /**
     * Gets "begins" before each transaction, the text of each statement before it is prepared, and
     * "committed" after each commit.
     */
    public interface Action {
        void at(String step) throws Exception;
    }

    private volatile Action action = step -> {};

    public void always(Action next) {
        action = next;
    }

    public void once(String part, Action next) {
        AtomicBoolean done = new AtomicBoolean();
        action =
                step -> {
                    if (step.contains(part) && !done.getAndSet(true)) {
                        next.at(step);
                    }
                };
    }

    public <T> T around(Class<T> type, T target) {
        InvocationHandler handler =
                (proxy, method, arguments) -> {
                    if (method.getName().equals("prepareStatement")) {
                        action.at((String) arguments[0]);
                    } else if (method.getName().equals("setAutoCommit")
                            && !(Boolean) arguments[0]) {
                        action.at("begins");
                    }
                    Object result;
                    try {
                        result = method.invoke(target, arguments);
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                    if (method.getName().equals("commit")) {
                        action.at("committed");
                    }
                    return result instanceof Connection connection
                            ? around(Connection.class, connection)
                            : result;
                };
        return type.cast(
                Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }
}
