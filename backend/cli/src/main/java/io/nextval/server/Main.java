package io.nextval.server;

import io.nextval.server.cli.Launcher;
import io.nextval.server.cli.Logging;
import io.nextval.server.cli.OutOfMemory;
import io.nextval.server.cli.terminal.Streams;

import java.security.Security;

/** The entry point of every command; {@code bin/nextval} starts it. */
public final class Main {
    private Main() {}

    public static void main(String[] args) {
        forgetAddressesSoon();
        Logging.configure(args);
        Streams streams = Streams.ofProcess();
        if (OutOfMemory.appliesTo(args)) {
            Thread.setDefaultUncaughtExceptionHandler(
                    OutOfMemory.handler(
                            streams, () -> Runtime.getRuntime().halt(OutOfMemory.EXIT_CODE)));
        }
        System.exit(new Launcher(streams).run(args));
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
