package io.nextval.server;

import io.nextval.server.cli.Launcher;
import io.nextval.server.cli.Logging;
import io.nextval.server.cli.terminal.Streams;

import java.security.Security;

/** The entry point of every command; {@code bin/nextval} starts it. */
public final class Main {
    private Main() {}

    public static void main(String[] args) {
        forgetAddressesSoon();
        Logging.configure(args);
        System.exit(new Launcher(Streams.ofProcess()).run(args));
    }

    /**
     * A container comes back with its name and another address. The JVM would keep the old one for
     * 30 seconds, and that the name was unknown for 10. What an operator has set stays. The JVM
     * reads this once, at its first lookup.
     */
    private static void forgetAddressesSoon() {
        if (Security.getProperty("networkaddress.cache.ttl") == null
                && System.getProperty("sun.net.inetaddr.ttl") == null) {
            Security.setProperty("networkaddress.cache.ttl", "3");
            Security.setProperty("networkaddress.cache.negative.ttl", "1");
        }
    }
}
