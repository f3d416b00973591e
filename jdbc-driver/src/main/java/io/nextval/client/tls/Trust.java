package io.nextval.client.tls;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.util.List;

import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;

/** Creates the trust managers that decide which certificates are accepted. */
public final class Trust {
    private Trust() {}

    /** Accepts these certificates and any that one of them has signed. */
    public static X509ExtendedTrustManager in(List<X509Certificate> authorities)
            throws TlsException {
        try {
            KeyStore store = KeyStore.getInstance("PKCS12");
            store.load(null, null);
            for (int i = 0; i < authorities.size(); i++) {
                store.setCertificateEntry("ca" + i, authorities.get(i));
            }
            return of(store);
        } catch (IOException | GeneralSecurityException e) {
            throw new TlsException("cannot load the CA certificates: " + e, e);
        }
    }

    /** Accepts certificates that are signed by a CA in the JVM's trust store. */
    public static X509ExtendedTrustManager inJvm() throws TlsException {
        try {
            return of(null);
        } catch (GeneralSecurityException e) {
            throw new TlsException(
                    "cannot be verified, because the JVM's CA certificates cannot be read: " + e,
                    e);
        }
    }

    /** Accepts every certificate. */
    static X509ExtendedTrustManager inAnybody() {
        return new Anybody();
    }

    private static X509ExtendedTrustManager of(@Nullable KeyStore store)
            throws GeneralSecurityException {
        TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
        factory.init(store);
        for (TrustManager manager : factory.getTrustManagers()) {
            if (manager instanceof X509ExtendedTrustManager found) {
                return found;
            }
        }
        throw new GeneralSecurityException("no X.509 trust manager");
    }

    private static final class Anybody extends X509ExtendedTrustManager {
        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type) {}

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type) {}

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket) {}

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket) {}

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine) {}

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine) {}

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return new X509Certificate[0];
        }
    }
}
