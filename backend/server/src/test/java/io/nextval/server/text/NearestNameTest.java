package io.nextval.server.text;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.util.List;

@Timeout(30)
final class NearestNameTest {
    private static final List<String> KNOWN = List.of("id", "data", "listen", "raft", "peers");

    @Test
    void findsTheNameThatWasMistyped() {
        assertThat(NearestName.of("lisen", KNOWN)).contains("listen");
        assertThat(NearestName.of("PEER", KNOWN)).contains("peers");
        assertThat(NearestName.of("dat", KNOWN)).contains("data");
    }

    @Test
    void suggestsNothingWhenNoNameIsNear() {
        assertThat(NearestName.of("password", KNOWN)).isEmpty();
        assertThat(NearestName.of("x".repeat(1000), KNOWN)).isEmpty();
        assertThat(NearestName.hint("password", KNOWN)).isEmpty();
    }

    @Test
    void prefersTheSameCaseAmongEquallyNearNames() {
        assertThat(NearestName.of("orders\"", List.of("Orders", "orders"))).contains("orders");
        assertThat(NearestName.of("Order", List.of("orders", "Orders"))).contains("Orders");
    }

    @Test
    void formatsTheHintAsAMessageSuffix() {
        assertThat(NearestName.hint("raftt", KNOWN)).isEqualTo("; did you mean raft?");
    }
}
