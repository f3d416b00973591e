package io.nextval.server.config;

import org.jspecify.annotations.Nullable;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * A node's authentication and TLS settings.
 *
 * @param auth how clients authenticate
 * @param superuser name of the user that the first start of a cluster creates
 * @param superuserPasswordFile file with that user's password, read for {@link Auth#SCRAM} only;
 *     null to generate one
 * @param insecure true if the node may accept remote connections without authentication
 * @param tls TLS for clients and between the nodes
 * @param dumpUser name of a user who may read all that a dump contains; null if there is none
 * @param httpHosts the public DNS names by which clients may reach an HTTP port without a login
 */
public record SecurityConfig(
        Auth auth,
        String superuser,
        @Nullable Path superuserPasswordFile,
        boolean insecure,
        TlsConfig tls,
        @Nullable String dumpUser,
        List<String> httpHosts) {
    /** The default name of the first superuser. */
    public static final String SUPERUSER = "nextval";

    /** Trusts all local clients. */
    public static final SecurityConfig TRUST =
            new SecurityConfig(Auth.TRUST, SUPERUSER, null, false, TlsConfig.OFF);

    public SecurityConfig {
        httpHosts = List.copyOf(httpHosts);
        if (auth == Auth.CERT && (tls.mode() == TlsConfig.Mode.OFF || tls.ca() == null)) {
            throw new IllegalArgumentException(
                    "auth=cert requires TLS and a CA certificate: set tls_cert, tls_key and"
                            + " tls_ca");
        }
    }

    /** Settings without a dump user or names for HTTP. */
    public SecurityConfig(
            Auth auth,
            String superuser,
            @Nullable Path superuserPasswordFile,
            boolean insecure,
            TlsConfig tls) {
        this(auth, superuser, superuserPasswordFile, insecure, tls, null, List.of());
    }

    /** Returns a copy whose HTTP port also answers to these names. */
    public SecurityConfig withHttpHosts(String... more) {
        List<String> all = Stream.concat(httpHosts.stream(), Stream.of(more)).toList();
        return new SecurityConfig(
                auth, superuser, superuserPasswordFile, insecure, tls, dumpUser, all);
    }
}
