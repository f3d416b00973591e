package io.nextval.server.endpoint.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.handler.codec.http.DefaultHttpHeaders;
import io.netty.handler.codec.http.HttpHeaders;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** On a non-loopback address, clients may use any name that resolves to the node. */
@Timeout(10)
final class CsrfCheckTest {
    private static HttpHeaders from(String origin) {
        return new DefaultHttpHeaders().add("Host", "db1:7652").add("Origin", origin);
    }

    @Test
    void trustsAHostNameAsOriginOnlyIfALoginIsRequired() {
        assertThat(CsrfCheck.isCrossSite(from("https://db1:7652"), true, true)).isFalse();
        assertThat(CsrfCheck.isCrossSite(from("https://db1:7652"), true, false)).isTrue();
        assertThat(CsrfCheck.isCrossSite(from("http://db1:7652"), true, true)).isTrue();
    }

    @Test
    void aProgramMayUseAnyName() {
        HttpHeaders program = new DefaultHttpHeaders().add("Host", "db1:7652");
        assertThat(CsrfCheck.isCrossSite(program, false, false)).isFalse();
    }
}
