package io.nextval.server.endpoint.http.api;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(10)
final class AcceptHeaderTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "application/json",
                "Application/JSON; charset=utf-8",
                "application/json, text/plain, */*",
                "text/plain;q=0.5, application/json",
                "application/problem+json, application/json",
                "application/*"
            })
    void choosesJsonIfTheClientPrefersIt(String header) {
        assertThat(AcceptHeader.prefersJson(header)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "*/*",
                "text/plain",
                "text/plain, application/json",
                "text/*;q=0.9, application/json;q=0.8",
                "application/json;q=0",
                "nonsense;;q=x,,"
            })
    void othersGetText(String header) {
        assertThat(AcceptHeader.prefersJson(header)).isFalse();
    }

    @Test
    void parsesALongHeaderQuickly() {
        assertThat(AcceptHeader.prefersJson("application/".repeat(600))).isFalse();
    }
}
