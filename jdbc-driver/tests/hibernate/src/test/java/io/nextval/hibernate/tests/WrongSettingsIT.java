package io.nextval.hibernate.tests;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.nextval.hibernate.tests.GlobalIds.Way;
import io.nextval.testkit.ClientRelay.Mode;

import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

import java.sql.SQLException;
import java.time.Duration;

/** An application that starts with a wrong setting for the cluster. */
@Timeout(120)
final class WrongSettingsIT {
    private static final Duration PATIENCE = Duration.ofSeconds(15);
    private static final String FOREIGN = "clusterId=00000000-0000-0000-0000-000000000001";

    @RegisterExtension static final GlobalIds ids = new GlobalIds();

    @ParameterizedTest
    @CsvSource({
        "ANNOTATION, validate, PASS, passwordFile=missing, passwordFile missing does not exist",
        "ANNOTATION, update, PASS, tlsRootCert=missing, tlsRootCert missing",
        "ANNOTATION, validate, PASS, " + FOREIGN + ", belongs to another cluster",
        "WRAPPING_URL, validate, PASS, passwordFile=missing, passwordFile missing does not exist",
        "WRAPPING_URL, none, PASS, " + FOREIGN + ", belongs to another cluster",
        "WRAPPING_URL, update, CUT, tlsRootCert=missing, tlsRootCert missing"
    })
    void failsTheStart(Way way, String action, Mode cluster, String setting, String cause)
            throws SQLException {
        ids.create(way, "");
        ids.relay().mode(cluster);

        assertThatThrownBy(() -> ids.start(way, Orm.DDL + "=" + action, "user=app", setting))
                .hasStackTraceContaining(cause);
    }

    @ParameterizedTest
    @EnumSource
    void isLoggedIfTheStartDoesNotNeedTheCluster(Way way) {
        startWithoutLookups(way, FOREIGN);

        awaitLine("SEVERE a setting .* is wrong.* belongs to another cluster.*");
    }

    @ParameterizedTest
    @EnumSource
    void aStartThatDoesNotNeedTheClusterConnectsBeforeTheFirstId(Way way) throws SQLException {
        ids.create(way, "");
        startWithoutLookups(way, "reserveTime=900");

        awaitLine("INFO connected to the Nextval cluster");
        assertThat(ids.drawn()).isZero();
    }

    @ParameterizedTest
    @EnumSource
    void anOutageIsOnlyAWarning(Way way) {
        ids.relay().mode(Mode.CUT);
        startWithoutLookups(way, "reserveTime=900");

        awaitLine("WARNING the Nextval cluster is unavailable.*");
        assertThat(ids.log).noneMatch(line -> line.startsWith("SEVERE"));
    }

    private static void startWithoutLookups(Way way, String setting) {
        ids.start(way, setting, "hibernate.id.sequence.increment_size_mismatch_strategy=none");
    }

    private static void awaitLine(String pattern) {
        await().atMost(PATIENCE)
                .untilAsserted(() -> assertThat(ids.log).anyMatch(line -> line.matches(pattern)));
    }
}
