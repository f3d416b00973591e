package io.nextval.client.settings;

/** Whether a login is bound to the TLS connection that it runs over. */
public enum ChannelBindingMode {
    /** Uses channel binding if the server supports it. */
    PREFER,
    /** Rejects a server that does not support channel binding or does not request a login. */
    REQUIRE,
    /** Never uses channel binding. */
    DISABLE
}
