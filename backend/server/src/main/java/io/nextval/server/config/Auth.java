package io.nextval.server.config;

/** How a client authenticates, from the weakest method to the strongest. */
public enum Auth {
    /** No authentication: the server trusts the name that the client gives. */
    TRUST,
    /** By a password, with SCRAM-SHA-256. */
    SCRAM,
    /** By a client certificate, whose common name is the user. */
    CERT
}
