package io.nextval.server.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.client.ClientLimits;
import io.nextval.server.command.value.CommandLimits;
import io.nextval.server.state.value.StateLimits;
import io.nextval.sql.error.SqlLimits;
import io.nextval.testkit.SourceTree;
import io.nextval.wire.WireLimits;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;

/**
 * Checks that the table in docs/reference/limits.md matches {@link ServerLimits}, and that the
 * limits match the formats that fix some of them. With the JVM option {@code
 * -Dnextval.docs.write=true}, it rewrites the table instead.
 */
@Timeout(30)
final class ServerLimitsDocTest {
    private static final Path PAGE = SourceTree.DOCS.resolve("reference/limits.md");
    private static final String BEGIN = "<!-- limits -->\n";
    private static final String END = "<!-- end of limits -->";

    private static String table() {
        StringBuilder table = new StringBuilder("| limit | of | when exceeded |\n|---:|---|---|\n");
        for (ServerLimits limit : ServerLimits.values()) {
            table.append(
                    String.format(
                            Locale.ROOT,
                            "| %,d | %s | %s |%n",
                            limit.value(),
                            limit.meaning(),
                            limit.beyond()));
        }
        return table.toString();
    }

    @Test
    void pageListsEveryLimit() throws IOException {
        String page = Files.readString(PAGE);
        int begin = page.indexOf(BEGIN) + BEGIN.length();
        int end = page.indexOf(END);
        assertThat(begin).isGreaterThan(BEGIN.length()).isLessThanOrEqualTo(end);
        if (Boolean.getBoolean("nextval.docs.write")) {
            page = page.substring(0, begin) + table() + page.substring(end);
            Files.writeString(PAGE, page);
            end = page.indexOf(END);
        }
        assertThat(page.substring(begin, end))
                .as("written by this test with -Dtest.argLine=-Dnextval.docs.write=true")
                .isEqualTo(table());
    }

    @Test
    void everyLimitHasATestThatExceedsIt() throws IOException {
        for (ServerLimits limit : ServerLimits.values()) {
            String test = LimitTests.of(limit);
            assertThat(LimitTests.exists(test)).as(test).isTrue();
        }
    }

    @Test
    void formatLimitsMatchTheConstantsOfTheFormats() {
        assertValue(ServerLimits.HANDSHAKE_FRAME_BYTES, WireLimits.HANDSHAKE_FRAME_BYTES_MAX);
        assertValue(ServerLimits.FRAME_BYTES, WireLimits.FRAME_BYTES_MAX);
        assertValue(ServerLimits.STATEMENT_CHARS, SqlLimits.STATEMENT_CHARS_MAX);
        assertValue(ServerLimits.PASSWORD_CHARS, SqlLimits.PASSWORD_CHARS_MAX);
        assertValue(ServerLimits.NAME_BYTES, CommandLimits.NAME_BYTES_MAX);
        assertValue(ServerLimits.COMMENT_BYTES, CommandLimits.COMMENT_BYTES_MAX);
        assertValue(ServerLimits.KEY_BYTES, CommandLimits.KEY_BYTES_MAX);
        assertValue(ServerLimits.KEYS, StateLimits.KEYS_PER_GROUP_MAX);
        assertValue(ServerLimits.ACCOUNT_BYTES_PER_GROUP, StateLimits.ACCOUNT_BYTES_PER_GROUP_MAX);
        assertValue(ServerLimits.SEQUENCES_PER_GROUP, StateLimits.SEQUENCES_PER_GROUP_MAX);
        assertValue(ServerLimits.SCHEMAS, StateLimits.SCHEMAS_MAX);
        assertValue(ServerLimits.USERS, StateLimits.USERS_MAX);
        assertValue(ServerLimits.CLIENTS_PER_GROUP, StateLimits.CLIENTS_PER_GROUP_MAX);
        assertValue(ServerLimits.ANSWER_BYTES_PER_CLIENT, StateLimits.ANSWER_BYTES_PER_CLIENT_MAX);
        assertValue(ServerLimits.ANSWER_BYTES_PER_GROUP, StateLimits.ANSWER_BYTES_PER_GROUP_MAX);
    }

    /** Otherwise a user could be created that can never log in. */
    @Test
    void driverSupportsTheMaximumIterationCountOfAVerifier() {
        assertValue(ServerLimits.SCRAM_ITERATIONS_MIN, ClientLimits.SCRAM_ITERATIONS_MIN);
        assertValue(ServerLimits.SCRAM_ITERATIONS_MAX, ClientLimits.SCRAM_ITERATIONS_MAX);
    }

    private static void assertValue(ServerLimits limit, long value) {
        assertThat(limit.value()).as(limit.name()).isEqualTo(value);
    }
}
