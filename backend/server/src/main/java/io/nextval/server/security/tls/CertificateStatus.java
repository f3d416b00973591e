package io.nextval.server.security.tls;

/**
 * What a node reports about its TLS files. The times are those of the certificate in its chain that
 * expires first.
 *
 * @param ends the Unix time at which that certificate expires, or 0 without TLS
 * @param began the Unix time at which it became valid, or 0 without TLS
 * @param authority its subject if it is a CA's certificate; empty if it is the node's own
 * @param refusal why the node cannot load its files, or its peers would refuse them; else empty
 */
public record CertificateStatus(long ends, long began, String authority, String refusal) {
    /** The status of a node without TLS. */
    public static final CertificateStatus NONE = new CertificateStatus(0, 0, "", "");
}
