package io.nextval.server.cli.number;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.nextval.server.fixtures.Prometheus;
import io.nextval.server.fixtures.Prometheus.Alert;
import io.nextval.testkit.SourceTree;
import io.nextval.testkit.Sql;
import io.nextval.timeouts.Timeouts;

import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Runs a real Prometheus with the shipped alerts beside {@code nextval number}, and causes each
 * fault of the numbering that they warn of.
 */
@Timeout(300)
final class NumberingAlertsIT {
    private static final Path CONF = SourceTree.ASSEMBLY.resolve("conf");
    private static final Path RULES = CONF.resolve("prometheus/nextval.rules.yml");
    private static final Path DASHBOARD = CONF.resolve("grafana/nextval.json");
    private static final String DOWN = "NextvalNumberingDown";
    private static final String BEHIND = "NextvalNumberingBehind";
    private static final String STALLED = "NextvalReadersStalled";
    private static final List<String> OF_ROWS =
            List.of("NextvalDocumentsHeld", "NextvalDocumentsRefused", "NextvalDocumentsMissing");

    @Test
    void eachAlertIsFiredHereAndEachMetricIsExported() throws IOException {
        String rules = Files.readString(RULES).split("- name: nextval-numbering", -1)[1];
        assertThat(all("- alert: (\\w+)", rules))
                .hasSameElementsAs(
                        Stream.concat(Stream.of(DOWN, BEHIND, STALLED), OF_ROWS.stream()).toList());
        assertThat(all("(nextval_\\w+)", rules + queries()))
                .isNotEmpty()
                .isSubsetOf(
                        Stream.of(NumberMetric.values()).map(NumberMetric::exposedName).toList());
    }

    private static List<String> queries() throws IOException {
        return all(
                "\"expr\": \"(.*nextval_(documents|numbering)_.*)\"", Files.readString(DASHBOARD));
    }

    private static List<String> all(String pattern, String text) {
        return Pattern.compile(pattern).matcher(text).results().map(each -> each.group(1)).toList();
    }

    @Test
    @Tag("nightly")
    void eachAlertFiresAfterItsCause(@TempDir Path directory) throws Exception {
        assumeTrue(Prometheus.programs().isPresent(), "no Prometheus in -Dnextval.prometheus");
        try (Servers servers = new Servers(directory)) {
            Shop shop = KeyedShops.create(servers, "watched", "");
            try (Copy copy = new Copy(shop);
                    Prometheus prometheus = watch(directory, copy)) {
                shop.insert("acme", "2026-03-02", 1);
                eventually(() -> assertThat(shop.accounts()).containsExactly("settled|1"));
                assertThat(queries()).isNotEmpty();
                for (String query : queries()) {
                    eventually(() -> assertThat(prometheus.query(query)).as(query).isNotEmpty());
                }
                expect(prometheus, List.of());

                shop.execute("INSERT INTO invoice (tenant) VALUES ('acme')");
                shop.execute(
                        "INSERT INTO invoice (uid, tenant, issued_on) SELECT uid, tenant, issued_on FROM invoice WHERE id = 1");
                // The row of this key has a number of another series.
                Sql.execute(
                        servers.cluster(),
                        "SELECT nextcode('watched', series => 'beta', on_date => '2026-03-02', key => 'row@key:%s')"
                                .formatted(
                                        Sql.rows(
                                                        servers.database(shop.name()),
                                                        "SELECT uid FROM invoice WHERE id = 1")
                                                .get(0)));
                expect(prometheus, OF_ROWS);

                shop.execute("DELETE FROM invoice WHERE id = 3");
                Sql.execute(
                        servers.cluster(),
                        "SELECT void('watched', 1, 'test', series => 'beta', on_date => '2026-03-02')");
                expectDelayByALock(shop, prometheus);
                expect(prometheus, List.of());

                shop.execute("ALTER TABLE invoice RENAME TO away");
                expect(prometheus, List.of(DOWN));
                shop.execute("ALTER TABLE away RENAME TO invoice");
                expect(prometheus, List.of());
                copy.kill();
                expect(prometheus, List.of(DOWN));
            }
        }
    }

    @Test
    @Tag("nightly")
    void theAlertOfAStallNamesItsNumberAndCause(@TempDir Path directory) throws Exception {
        assumeTrue(Prometheus.programs().isPresent(), "no Prometheus in -Dnextval.prometheus");
        try (Servers servers = new Servers(directory)) {
            AttachedLog log = AttachedLog.create(servers, "stalled", "stalled", false);
            log.draw();
            try (Copy copy = new Copy(log.shop());
                    Prometheus prometheus = watch(directory, copy)) {
                eventually(
                        () ->
                                assertThat(prometheus.firing())
                                        .filteredOn(alert -> alert.name().equals(STALLED))
                                        .map(alert -> alert.annotations().get("summary"))
                                        .containsExactly(
                                                "The readers of public.stalled wait at the number 1: no_row in outbox"));
                assertThat(log.shop().run("--void-lost").code()).isZero();
                expect(prometheus, List.of());
            }
        }
    }

    /** The row becomes due while another transaction keeps the numbering from locking it. */
    private static void expectDelayByALock(Shop shop, Prometheus prometheus) throws SQLException {
        try (Connection other = DriverManager.getConnection(shop.servers().database(shop.name()));
                Statement lock = other.createStatement()) {
            other.setAutoCommit(false);
            lock.execute("SELECT 1 FROM invoice WHERE id = 2 FOR KEY SHARE");
            shop.execute("UPDATE invoice SET issued_on = '2026-03-02' WHERE id = 2");
            expect(prometheus, List.of(BEHIND));
        }
    }

    /** Starts a Prometheus with the documented job and shorter delays. */
    private static Prometheus watch(Path directory, Copy copy) throws IOException {
        Files.writeString(
                directory.resolve("rules.yml"),
                Files.readString(RULES)
                        .replaceAll("for: \\w+", "for: 2s")
                        .replace("oldest_seconds > 60", "oldest_seconds > 2")
                        .replace("stall_seconds > 60", "stall_seconds > 2"));
        String manual = Files.readString(Shop.ROOT.resolve("docs/operate/number-service.md"));
        String job = all("(?s)```yaml\n(.*?)```", manual).get(0);
        return new Prometheus(
                Prometheus.programs().orElseThrow(),
                directory,
                "rule_files: [rules.yml]\n"
                        + job.replace("'app1:7653', 'app2:7653'", "'" + copy.address() + "'"));
    }

    private static void expect(Prometheus prometheus, List<String> names) {
        eventually(
                () -> {
                    List<Alert> firing = prometheus.firing();
                    assertThat(firing).map(Alert::name).containsExactlyInAnyOrderElementsOf(names);
                    for (Alert alert : firing) {
                        assertThat(alert.annotations().get("summary"))
                                .contains("invoice")
                                .doesNotContain("{{", "<error", "<no value");
                    }
                });
    }

    private static void eventually(ThrowingRunnable check) {
        await().atMost(Duration.ofSeconds(Timeouts.seconds(45)))
                .pollInterval(Duration.ofMillis(500))
                .untilAsserted(check);
    }
}
