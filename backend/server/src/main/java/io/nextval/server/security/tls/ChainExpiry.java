package io.nextval.server.security.tls;

import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the certificate that expires first on the path from a node's certificate to its root. It
 * follows signatures, because a bundle may also hold unrelated CAs, or a retired CA with the same
 * name. The root counts too: Java ignores its expiry, but OpenSSL does not. Stateless.
 */
final class ChainExpiry {
    private static final Comparator<X509Certificate> BY_EXPIRY =
            Comparator.comparing(certificate -> certificate.getNotAfter().toInstant());

    private ChainExpiry() {}

    /**
     * @param chain the certificates that the node presents, its own first
     * @param trusted the trusted CA certificates
     */
    static X509Certificate first(List<X509Certificate> chain, List<X509Certificate> trusted) {
        List<X509Certificate> path = new ArrayList<>();
        Optional<X509Certificate> next = Optional.of(chain.get(0));
        while (next.isPresent() && !path.contains(next.get())) {
            X509Certificate last = next.get();
            path.add(last);
            next = isRoot(last) ? Optional.empty() : issuer(last, chain, trusted);
        }
        return Collections.min(path, BY_EXPIRY);
    }

    /**
     * A trusted root ends the path, whatever else the node presents. A presented intermediate comes
     * before a trusted one, because a client that has only the root depends on it. Of several
     * certificates for one key, the renewed one counts.
     */
    private static Optional<X509Certificate> issuer(
            X509Certificate of, List<X509Certificate> chain, List<X509Certificate> trusted) {
        List<X509Certificate> signers = trusted.stream().filter(ca -> hasSigned(ca, of)).toList();
        return Stream.of(
                        signers.stream().filter(ChainExpiry::isRoot),
                        chain.stream().filter(ca -> hasSigned(ca, of)),
                        signers.stream())
                .flatMap(found -> found.max(BY_EXPIRY).stream())
                .findFirst();
    }

    private static boolean isRoot(X509Certificate certificate) {
        return hasSigned(certificate, certificate);
    }

    private static boolean hasSigned(X509Certificate issuer, X509Certificate certificate) {
        if (!issuer.getSubjectX500Principal().equals(certificate.getIssuerX500Principal())) {
            return false;
        }
        try {
            certificate.verify(issuer.getPublicKey());
            return true;
        } catch (GeneralSecurityException e) {
            return false;
        }
    }
}
