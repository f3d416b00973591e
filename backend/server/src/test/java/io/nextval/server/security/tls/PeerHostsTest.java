package io.nextval.server.security.tls;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.authority.TestAuthority;
import io.nextval.client.tls.PemFile;
import io.nextval.client.tls.TlsException;
import io.nextval.server.config.HostPort;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.List;

@Timeout(60)
final class PeerHostsTest {
    private final PeerHosts hosts = new PeerHosts(List.of(new HostPort("db1", 7651)));
    private TestAuthority authority;

    @BeforeEach
    void makeAuthority(@TempDir Path directory) {
        authority = new TestAuthority(directory, "ca");
    }

    private X509Certificate certificate(String subject, String names) throws TlsException {
        return PemFile.certificates("c", authority.issue(subject, names).cert()).get(0);
    }

    @Test
    void includesTheConfiguredAndTheLatestHosts() throws TlsException {
        X509Certificate first = certificate("first", "DNS:db1");
        X509Certificate fourth = certificate("fourth", "DNS:db4");
        X509Certificate client = certificate("alice", "");
        assertThat(hosts.include(fourth)).isFalse();

        hosts.set(List.of("DB4."));
        assertThat(hosts.include(first)).isTrue();
        assertThat(hosts.include(fourth)).isTrue();
        assertThat(hosts.include(client)).isFalse();

        hosts.set(List.of("db5"));
        assertThat(hosts.include(first)).isTrue();
        assertThat(hosts.include(fourth)).isFalse();
    }

    @Test
    void suggestsTheStatementThatAdmitsANode() throws TlsException {
        assertThat(hosts.refusal(certificate("n4", "DNS:localhost,DNS:*.example,DNS:db4")))
                .endsWith(
                        "the nodes are at [db1]. To let a node join from that host, run"
                                + " ALTER CLUSTER ADD HOST 'db4'");
        assertThat(hosts.refusal(certificate("n5", "DNS:localhost"))).endsWith(" 'localhost'");
    }

    @Test
    void suggestsNoStatementForAClientOrAnInvalidHost() throws TlsException {
        assertThat(hosts.refusal(certificate("alice", ""))).endsWith("the nodes are at [db1]");
        assertThat(hosts.refusal(certificate("mallory", "DNS:a' OR 'b")))
                .endsWith("the nodes are at [db1]");
    }
}
