package io.nextval.server.soak.testbed;

import io.nextval.client.Deadline;
import io.nextval.client.connection.Link;

import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.sql.Connection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The client sessions of an idle driver, as an image of its JVM holds them. {@code
 * CopiedJvmFaultIT} copies a real process, which takes too long for a random fault. Immutable.
 */
public final class ClientImage {
    private static final Duration REGISTRATION_LIMIT = Duration.ofSeconds(10);

    private final Map<Integer, List<Object>> sessionsByGroup = new HashMap<>();

    /** Copies the sessions of a connection's client, which must have no call in flight. */
    public ClientImage(Connection idle) throws ReflectiveOperationException {
        Map<?, ?> routes = (Map<?, ?>) Internals.get(cluster(idle), "groups");
        for (Map.Entry<?, ?> route : routes.entrySet()) {
            sessionsByGroup.put((Integer) route.getKey(), copies(sessions(route.getValue())));
        }
    }

    /** The number of sessions, in all groups together. */
    public int sessions() {
        return sessionsByGroup.values().stream().mapToInt(List::size).sum();
    }

    /** Makes a client that has not drawn yet a copy. Like any copy, it loses its sockets. */
    public void restoreInto(Connection fresh) throws ReflectiveOperationException {
        Object cluster = cluster(fresh);
        Method route = cluster.getClass().getDeclaredMethod("group", int.class);
        route.setAccessible(true);
        for (Map.Entry<Integer, List<Object>> group : sessionsByGroup.entrySet()) {
            sessions(route.invoke(cluster, group.getKey())).addAll(copies(group.getValue()));
        }
        cutSockets(fresh);
    }

    /**
     * Registers another session with each group that has one, and leaves it unused. The driver does
     * that when a lost connection or a burst blocks its sessions briefly, which is hard to time.
     */
    public static void addSpareSessions(Connection connection) throws ReflectiveOperationException {
        for (Object route : ((Map<?, ?>) Internals.get(cluster(connection), "groups")).values()) {
            if (!sessions(route).isEmpty()) {
                Object manager = Internals.get(route, "sessions");
                Method register = manager.getClass().getDeclaredMethod("register", Deadline.class);
                register.setAccessible(true);
                register.invoke(manager, Deadline.after(REGISTRATION_LIMIT.toNanos()));
            }
        }
    }

    /** Closes the sockets of a connection's client, as a failover does. */
    public static void cutSockets(Connection connection) throws ReflectiveOperationException {
        for (Object node : ((Map<?, ?>) Internals.get(cluster(connection), "nodes")).values()) {
            if (Internals.field(node.getClass(), "link").get(node) instanceof Link link) {
                link.close(new IOException("the harness has cut the connection"));
            }
        }
    }

    private static Object cluster(Connection connection) throws ReflectiveOperationException {
        return Internals.get(connection, "client", "cluster");
    }

    @SuppressWarnings("unchecked") // The class of the elements is not visible here.
    private static Collection<Object> sessions(Object route) throws ReflectiveOperationException {
        return (Collection<Object>) Internals.get(route, "sessions", "sessions");
    }

    /** The primitive fields are the whole state of a session without outstanding calls. */
    private static List<Object> copies(Collection<Object> sessions)
            throws ReflectiveOperationException {
        List<Object> copies = new ArrayList<>();
        for (Object session : sessions) {
            Constructor<?> constructor = session.getClass().getDeclaredConstructor(long.class);
            constructor.setAccessible(true);
            Object copy = constructor.newInstance(0L);
            for (Field field : session.getClass().getDeclaredFields()) {
                if (field.getType().isPrimitive() && !Modifier.isStatic(field.getModifiers())) {
                    field.setAccessible(true);
                    field.set(copy, field.get(session));
                }
            }
            copies.add(copy);
        }
        return copies;
    }
}
