package io.nextval.server.cluster.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(10)
final class SoleVoterGuardTest {
    @ParameterizedTest
    @CsvSource({"100, 500", "1400, 1400", "60000, 3000"})
    void listensLongerAfterASlowStart(long openingMillis, long waitMillis) {
        assertThat(SoleVoterGuard.waitAfterOpening(openingMillis)).isEqualTo(waitMillis);
    }
}
