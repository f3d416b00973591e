package io.nextval.server.instruments;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nextval.server.config.ServerLimits;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.time.Duration;

/** The form of a line of the audit log. */
@Timeout(30)
final class AuditLogTest {

    @Test
    void writesOneLineForEachEvent() {
        try (AuditLines lines = new AuditLines()) {
            AuditLog.write(
                    AuditLog.Event.DDL, "anna", "10.0.0.1:7", "CREATE SEQUENCE s", AuditLog.OK);
            assertThat(lines.with("anna"))
                    .containsExactly(
                            "event=DDL user=\"anna\" address=\"10.0.0.1:7\""
                                    + " object=\"CREATE SEQUENCE s\" outcome=\"ok\"");
        }
    }

    @Test
    void letsNoNameForgeALine() {
        String line =
                AuditLog.line(
                        AuditLog.Event.LOGIN,
                        "x\" outcome=\"ok\"\nevent=LOGIN \u001b[2J\u2028\\",
                        "",
                        "",
                        "28P01");
        assertThat(line)
                .isEqualTo(
                        "event=LOGIN user=\"x\\\" outcome=\\\"ok\\\"\\u000aevent=LOGIN"
                                + " \\u001b[2J\\u2028\\\\\" address=\"\" object=\"\""
                                + " outcome=\"28P01\"");
    }

    @Test
    void namesTheApplicationOfALoginAndLetsItForgeNothing() {
        try (AuditLines lines = new AuditLines()) {
            AuditLog.login("bert", "10.0.0.1:7", "shop", "scram", AuditLog.OK);
            AuditLog.login("bert", "10.0.0.1:7", "x\" outcome=\"ok\"\n", "scram", "28P01");
            assertThat(lines.with("bert"))
                    .containsExactly(
                            "event=LOGIN user=\"bert\" address=\"10.0.0.1:7\""
                                    + " application=\"shop\" object=\"scram\" outcome=\"ok\"",
                            "event=LOGIN user=\"bert\" address=\"10.0.0.1:7\""
                                    + " application=\"x\\\" outcome=\\\"ok\\\"\\u000a\""
                                    + " object=\"scram\" outcome=\"28P01\"");
        }
    }

    @Test
    void cutsWhatIsLong() {
        String line = AuditLog.line(AuditLog.Event.LOGIN, "x".repeat(10_000), "", "", "ok");
        assertThat(line).hasSizeLessThan(700).contains("x…\"");
        String escaped = AuditLog.line(AuditLog.Event.LOGIN, "\u0001".repeat(500), "", "", "ok");
        assertThat(escaped).hasSizeLessThan(700).contains("\\u0001…\"");
    }

    @Test
    void logsOnlyTheCountOfFurtherRefusedLogins() {
        try (AuditLines lines = new AuditLines()) {
            RefusedLogins refused = new RefusedLogins();
            int admitted = 0;
            for (int i = 0; i < 1_000; i++) {
                admitted += refused.admit("10.0.0.1") ? 1 : 0;
            }
            assertThat(refused.admit("10.0.0.2")).isTrue();
            int more = 1_000 - admitted;
            assertThat(admitted).isBetween(ServerLimits.REFUSED_LOGIN_LINES.asInt(), 500);
            await().atMost(Duration.ofSeconds(20)).until(() -> toldOf(lines) == more);
            assertThat(lines.with("10.0.0.2")).isEmpty();
        }
    }

    private static int toldOf(AuditLines lines) {
        return lines.with("event=LOGIN user=\"\" address=\"10.0.0.1\"").stream()
                .mapToInt(
                        line -> Integer.parseInt(line.replaceAll(".*object=\"(\\d+) more.*", "$1")))
                .sum();
    }

    @Test
    void escapesCharactersThatReorderOrHideText() {
        String name = "a\u202e\u2066\u200b\udb40\udc41\ud800\u00fc\ud83d\ude00";

        assertThat(AuditLog.line(AuditLog.Event.LOGIN, name, "", "", "ok"))
                .contains("user=\"a\\u202e\\u2066\\u200b\\udb40\\udc41\\ud800\u00fc\ud83d\ude00\"");
    }
}
