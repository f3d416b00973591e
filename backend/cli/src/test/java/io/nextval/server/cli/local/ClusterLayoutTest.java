package io.nextval.server.cli.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nextval.server.config.StartupException;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

@Timeout(30)
final class ClusterLayoutTest {
    private static final ClusterLayout TWO =
            new ClusterLayout(
                    List.of(
                            new ClusterLayout.Member("n1", 11, 12, 13),
                            new ClusterLayout.Member("n2", 21, 22, 23)));

    @Test
    void namesPeersAndUrl() {
        assertThat(TWO.peers()).isEqualTo("n1=127.0.0.1:12,n2=127.0.0.1:22");
        assertThat(TWO.url()).isEqualTo("jdbc:nextval://127.0.0.1:11,127.0.0.1:21");
        assertThat(new ClusterLayout(TWO.members().subList(0, 1)).peers()).isEmpty();
    }

    @Test
    void isReadBackFromItsDirectory(@TempDir Path directory) throws IOException {
        assertThat(ClusterLayout.isIn(directory)).isFalse();
        TWO.write(directory);
        assertThat(ClusterLayout.isIn(directory)).isTrue();
        assertThat(ClusterLayout.read(directory)).isEqualTo(TWO);
    }

    @Test
    void refusesAFileThatWasDamaged(@TempDir Path directory) throws IOException {
        TWO.write(directory);
        Files.writeString(directory.resolve("cluster.properties"), "n1 = 11 12");
        assertThatThrownBy(() -> ClusterLayout.read(directory))
                .isInstanceOf(StartupException.class)
                .hasMessageContaining("n1 must have three ports");
    }

    @Test
    void picksDistinctPortsBelowTheEphemeralRange() {
        assertThat(FreePorts.find(27))
                .hasSize(27)
                .allSatisfy(port -> assertThat(port).isBetween(10_240, 32_767));
    }

    @Test
    void givesEachNodeTenFixedPorts() {
        ClusterLayout layout = ClusterLayout.onFixedPorts(2, 7650);

        assertThat(layout.members())
                .containsExactly(
                        new ClusterLayout.Member("n1", 7650, 7651, 7652),
                        new ClusterLayout.Member("n2", 7660, 7661, 7662));
        assertThat(layout.members().get(1).fixedPostgres().port()).isEqualTo(7663);
        assertThat(ClusterLayout.onFixedPorts(3, 65_512).members().get(2).fixedPostgres().port())
                .isEqualTo(65_535);
    }

    @ParameterizedTest
    @ValueSource(ints = {-1, 0, 65_513, Integer.MAX_VALUE})
    void refusesFixedPortsOutOfRange(int port) {
        assertThatThrownBy(() -> ClusterLayout.onFixedPorts(3, port))
                .isInstanceOfSatisfying(
                        StartupException.class,
                        e -> assertThat(e.exitCode()).isEqualTo(StartupException.EXIT_USAGE))
                .hasMessageContaining("for --port; allowed: 1 to 65512");
    }
}
