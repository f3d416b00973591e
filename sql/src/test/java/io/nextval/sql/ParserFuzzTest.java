package io.nextval.sql;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;

import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.provider.MethodSource;

import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * Any text either parses to a statement that survives printing, or is refused with an SQL error.
 * {@link ParserPropertyTest} mutates the same seeds in every build.
 */
@Timeout(30)
class ParserFuzzTest {
    static List<byte[]> statements() {
        return StatementsGoldenTest.statements().stream()
                .map(sql -> sql.getBytes(StandardCharsets.UTF_8))
                .toList();
    }

    @MethodSource("statements")
    @FuzzTest
    void anyTextIsAStatementThatSurvivesPrintingOrAnSqlError(byte[] input) {
        String sql = new String(input, StandardCharsets.UTF_8);
        String printed = ParserPropertyTest.canonicalOrNull(sql);
        if (printed != null) {
            assertThat(ParserPropertyTest.canonicalOrNull(printed)).as(sql).isEqualTo(printed);
        }
    }
}
