package io.nextval.client.settings;

import io.nextval.client.tls.TlsSettings;

import java.util.List;

/** Creates settings with no password, default TLS, and one timeout for connecting and login. */
public final class PlainSettings {
    private PlainSettings() {}

    public static ClientSettings of(
            List<Endpoint> endpoints, String user, int connectMillis, int answerMillis) {
        return new ClientSettings(
                endpoints,
                null,
                user,
                Password.NONE,
                "",
                TlsSettings.UNSET,
                ChannelBindingMode.PREFER,
                connectMillis,
                connectMillis,
                answerMillis,
                true);
    }
}
