package io.nextval.rules;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.util.List;

@Timeout(30)
final class SqlQuotesTest {
    @Test
    void doublesOnlyTheEnclosingQuote() {
        assertThat(SqlQuotes.identifier("a\"'`\\")).isEqualTo("\"a\"\"'`\\\"");
        assertThat(SqlQuotes.identifier("a\"'`\\", "`")).isEqualTo("`a\"'``\\`");
        assertThat(SqlQuotes.literal("a\"'`\\")).isEqualTo("'a\"''`\\'");
    }

    @Test
    void dialectsDifferOnlyForABackslash() {
        assertThat(SqlQuotes.postgresLiteral("it's")).isEqualTo("'it''s'");
        assertThat(SqlQuotes.mySqlLiteral("it's")).isEqualTo("'it''s'");
        assertThat(SqlQuotes.backslashLiteral("it's")).isEqualTo("'it''s'");
        assertThat(SqlQuotes.postgresLiteral("ü\\'")).isEqualTo("E'ü\\\\'''");
        assertThat(SqlQuotes.mySqlLiteral("ü\\'")).isEqualTo("_utf8mb4 X'c3bc5c27'");
        assertThat(SqlQuotes.backslashLiteral("ü\\'")).isEqualTo("'ü\\\\'''");
    }

    @Test
    void unquotingReturnsTheOriginalText() {
        for (String text : List.of("", "'", "\"", "''\"\"``", "a\\b")) {
            assertThat(SqlQuotes.unquoted(SqlQuotes.literal(text))).isEqualTo(text);
            assertThat(SqlQuotes.unquoted(SqlQuotes.identifier(text))).isEqualTo(text);
            assertThat(SqlQuotes.unquoted(SqlQuotes.identifier(text, "`"))).isEqualTo(text);
        }
    }
}
