package io.nextval.server.embedded;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;

import org.slf4j.ILoggerFactory;
import org.slf4j.LoggerFactory;

import java.util.Map;

/**
 * Keeps an embedded node's messages out of the application's log, except for warnings. Ratis warns
 * of every election, so only its errors remain. A level that the application has set is kept. SLF4J
 * cannot set levels, so each common backend is configured through its own API.
 */
final class QuietLog {
    private static final Map<String, String> LEVELS =
            Map.of("io.nextval", "WARN", "org.apache.ratis", "ERROR");

    private QuietLog() {}

    /** Must run before the first logger of a node is made. */
    static void begin() {
        ILoggerFactory factory = LoggerFactory.getILoggerFactory();
        LEVELS.forEach(
                (name, level) -> {
                    switch (factory.getClass().getName()) {
                        case "ch.qos.logback.classic.LoggerContext" -> InLogback.set(name, level);
                        case "org.apache.logging.slf4j.Log4jLoggerFactory" ->
                                setInLog4j(factory.getClass().getClassLoader(), name, level);
                        case "org.slf4j.simple.SimpleLoggerFactory" ->
                                System.getProperties()
                                        .putIfAbsent("org.slf4j.simpleLogger.log." + name, level);
                        default -> InJavaLogging.set(name, level);
                    }
                });
    }

    /** Uses reflection, so that the build needs no second logging library. */
    private static void setInLog4j(ClassLoader loader, String name, String level) {
        String core = "org.apache.logging.log4j.core.";
        try {
            Object context =
                    Class.forName(core + "LoggerContext", true, loader)
                            .getMethod("getContext", boolean.class)
                            .invoke(null, false);
            Object configuration = context.getClass().getMethod("getConfiguration").invoke(context);
            Object loggers =
                    Class.forName(core + "config.Configuration", true, loader)
                            .getMethod("getLoggers")
                            .invoke(configuration);
            if (!((Map<?, ?>) loggers).containsKey(name)) {
                Class.forName(core + "config.Configurator", true, loader)
                        .getMethod("setLevel", String.class, String.class)
                        .invoke(null, name, level);
            }
        } catch (ReflectiveOperationException e) {
            LoggerFactory.getLogger(QuietLog.class).debug("cannot set the Log4j levels", e);
        }
    }

    /**
     * A separate class, since an application need not have Logback. Unconfigured, Logback logs
     * everything, including about forty debug lines when Netty starts.
     */
    private static final class InLogback {
        static void set(String name, String level) {
            lower(name, Level.valueOf(level));
            lower("io.netty", Level.INFO);
        }

        private static void lower(String name, Level to) {
            Logger logger = (Logger) LoggerFactory.getLogger(name);
            if (logger.getLevel() == null && !logger.getEffectiveLevel().isGreaterOrEqual(to)) {
                logger.setLevel(to);
            }
        }
    }

    /** For java.util.logging, which forgets the level of an unreferenced logger. */
    private static final class InJavaLogging {
        private static final Map<String, java.util.logging.Logger> HELD =
                new java.util.concurrent.ConcurrentHashMap<>();

        static void set(String name, String level) {
            java.util.logging.Logger logger =
                    HELD.computeIfAbsent(name, java.util.logging.Logger::getLogger);
            if (logger.getLevel() == null) {
                logger.setLevel(
                        level.equals("ERROR")
                                ? java.util.logging.Level.SEVERE
                                : java.util.logging.Level.WARNING);
            }
        }
    }
}
