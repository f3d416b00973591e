package io.nextval.server;

import io.nextval.server.cli.Launcher;
import io.nextval.server.cli.Logging;
import io.nextval.server.cli.OutOfMemory;
import io.nextval.server.cli.terminal.Streams;
import io.nextval.server.config.StartupException;

import org.jspecify.annotations.Nullable;

import java.security.Security;
import java.util.Map;

/** The entry point of every command; {@code bin/nextval} starts it. */
public final class Main {
    private static final char REPLACEMENT = 0xFFFD;

    private Main() {}

    public static void main(String[] args) {
        forgetAddressesSoon();
        Logging.configure(args);
        Streams streams = Streams.ofProcess();
        String undecoded = undecoded(args, System.getenv());
        if (undecoded != null) {
            streams.err()
                    .println(
                            "nextval: "
                                    + undecoded
                                    + " is not valid text in the locale's encoding "
                                    + System.getProperty("native.encoding")
                                    + "; give it in UTF-8, and set LC_ALL to a UTF-8 locale that locale -a lists");
            streams.err().flush();
            System.exit(StartupException.EXIT_USAGE);
        }
        if (OutOfMemory.appliesTo(args)) {
            Thread.setDefaultUncaughtExceptionHandler(
                    OutOfMemory.handler(
                            streams, () -> Runtime.getRuntime().halt(OutOfMemory.EXIT_CODE)));
        }
        System.exit(new Launcher(streams).run(args));
    }

    /**
     * Names an argument or a variable with bytes that Java has replaced; null if there is none. The
     * name leaves out the text, which may be a password.
     */
    private static @Nullable String undecoded(String[] args, Map<String, String> environment) {
        for (int i = 0; i < args.length; i++) {
            if (args[i].indexOf(REPLACEMENT) >= 0) {
                return "argument " + (i + 1);
            }
        }
        for (Map.Entry<String, String> variable : environment.entrySet()) {
            if (variable.getKey().startsWith("NEXTVAL_")
                    && variable.getValue().indexOf(REPLACEMENT) >= 0) {
                return variable.getKey();
            }
        }
        return null;
    }

    /**
     * Shortens the JVM's DNS cache, because a restarted container keeps its name but gets a new
     * address. By default the JVM caches an address for 30 seconds and a failed lookup for 10. An
     * operator's setting takes precedence. The JVM reads the setting once, at its first lookup.
     */
    private static void forgetAddressesSoon() {
        if (Security.getProperty("networkaddress.cache.ttl") == null
                && System.getProperty("sun.net.inetaddr.ttl") == null) {
            Security.setProperty("networkaddress.cache.ttl", "3");
            Security.setProperty("networkaddress.cache.negative.ttl", "1");
        }
    }
}
