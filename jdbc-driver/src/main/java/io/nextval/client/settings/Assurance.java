package io.nextval.client.settings;

import io.nextval.client.tls.TlsSettings;

/** How strongly a client's settings require it to verify the server; weakest first. */
public enum Assurance {
    /** Neither encryption nor server authentication. */
    NONE,
    /** Encryption only. It protects against eavesdropping, but not against a man in the middle. */
    ENCRYPTED,
    /** The server is authenticated, by its certificate or by a login with channel binding. */
    CHECKED;

    public static Assurance of(ClientSettings settings, boolean loopback) {
        if (settings.channelBinding() == ChannelBindingMode.REQUIRE) {
            return CHECKED;
        }
        TlsSettings tls = settings.tls();
        return switch (tls.effective(loopback)) {
            case VERIFY_FULL, UNSET -> CHECKED;
            case REQUIRE -> tls.rootCert() == null ? ENCRYPTED : CHECKED;
            case DISABLE -> NONE;
        };
    }
}
