package io.nextval.server.consensus.internals;

import io.nextval.server.config.StartupException;

import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.util.Collections;
import java.util.List;
import java.util.Properties;
import java.util.Set;
import java.util.TreeSet;

/**
 * Refuses to start a node on a Ratis other than the tested one. Nextval relies on details of Ratis'
 * locking and storage that no signature reveals, and an application that embeds a node may bring
 * another version. Thread-safe.
 *
 * <p>This class must not refer to Ratis' types: another version may fail to link.
 */
public final class RatisCheck {
    /** Change it only after following "Upgrading Ratis" in {@code docs/internals/raft.md}. */
    public static final String TESTED_VERSION = "3.3.0";

    private static final List<String> ARTIFACTS =
            List.of(
                    "ratis-server",
                    "ratis-server-api",
                    "ratis-common",
                    "ratis-client",
                    "ratis-proto");

    private RatisCheck() {}

    /**
     * Checks Ratis' version, and resolves every non-public member that Nextval uses.
     *
     * @throws StartupException that names the version to use
     */
    public static void verify() {
        for (String artifact : ARTIFACTS) {
            String file = "META-INF/maven/org.apache.ratis/" + artifact + "/pom.properties";
            Set<String> versions = versions(file);
            if (versions.isEmpty()) {
                throw refusal(
                        "the version of "
                                + artifact
                                + " is unknown, because the class path lacks "
                                + file);
            } else if (!versions.equals(Set.of(TESTED_VERSION))) {
                throw refusal(
                        "the class path has " + artifact + " " + String.join(" and ", versions));
            }
        }
        List<String> missing = RatisInternals.missing();
        if (!missing.isEmpty()) {
            throw refusal("the Ratis on the class path lacks " + String.join(", ", missing));
        }
    }

    private static Set<String> versions(String file) {
        Set<String> versions = new TreeSet<>();
        try {
            for (URL url : Collections.list(RatisCheck.class.getClassLoader().getResources(file))) {
                try (InputStream in = url.openStream()) {
                    Properties properties = new Properties();
                    properties.load(in);
                    versions.add(properties.getProperty("version", "of unknown version"));
                }
            }
        } catch (IOException e) {
            throw refusal(file + " cannot be read (" + e.getMessage() + ")");
        }
        return versions;
    }

    private static StartupException refusal(String cause) {
        return new StartupException(
                StartupException.EXIT_FAILURE,
                cause
                        + "; this version of Nextval is safe only with Apache Ratis "
                        + TESTED_VERSION
                        + ". Use the unmodified org.apache.ratis artifacts of version "
                        + TESTED_VERSION);
    }
}
