package io.nextval.benchmarks.comparison;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import io.nextval.authority.TestAuthority;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;

import javax.net.SocketFactory;

/** The certificates and the superuser's password of a cluster, in the form that each side needs. */
record Credentials(Path ca, String password, List<String> serverOptions, SocketFactory sockets) {
    /** Creates the files of a standard installation, which also has TLS between the nodes. */
    static Credentials create(String password) throws IOException {
        Path folder = Servers.directory("credentials").toAbsolutePath();
        TestAuthority authority = new TestAuthority(folder, "ca");
        TestAuthority.Issued node = authority.issue("node", "IP:127.0.0.1");
        Path passwordFile = Files.writeString(folder.resolve("password"), password);
        JdkSslContext client =
                (JdkSslContext)
                        SslContextBuilder.forClient()
                                .sslProvider(SslProvider.JDK)
                                .trustManager(authority.cert().toFile())
                                .build();
        return new Credentials(
                authority.cert(),
                password,
                List.of(
                        "--tls_cert=" + node.cert(),
                        "--tls_key=" + node.key(),
                        "--tls_ca=" + authority.cert(),
                        "--superuser_password_file=" + passwordFile),
                client.context().getSocketFactory());
    }

    String jdbcProperties() {
        return "?user=nextval&password=" + password + "&tlsRootCert=" + ca;
    }

    String postgresProperties() {
        return "&password=" + password + "&sslmode=verify-full&sslrootcert=" + ca;
    }

    String httpHeader() {
        byte[] login = ("nextval:" + password).getBytes(US_ASCII);
        return "Authorization: Basic " + Base64.getEncoder().encodeToString(login) + "\r\n";
    }
}
