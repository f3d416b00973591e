package io.nextval.server.consensus.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;

/** The text format of a node's peer list, which must stay compatible with other versions. */
@Timeout(30)
final class PeerListTest {

    @Test
    void formatsAndParsesTheStatusAndThePeers() throws IOException {
        PeerList open = new PeerList(false, "n1=h1:7651,n2=[::1]:7651");
        assertThat(open.toText()).isEqualTo("open n1=h1:7651,n2=[::1]:7651");
        assertThat(PeerList.parse(open.toText())).isEqualTo(open);
        assertThat(PeerList.parse("agreed n1=h1:7651")).isEqualTo(new PeerList(true, "n1=h1:7651"));
    }

    /** The text ends up in logs and messages, so it must be one line. */
    @ParameterizedTest
    @ValueSource(strings = {"", "open", "open ", "agreed n1=a:1\nERROR all is lost", "perhaps n1"})
    void refusesMalformedText(String text) {
        assertThatThrownBy(() -> PeerList.parse(text))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("malformed peer list");
    }
}
