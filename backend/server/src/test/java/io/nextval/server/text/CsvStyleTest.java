package io.nextval.server.text;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.util.Arrays;
import java.util.List;

@Timeout(30)
final class CsvStyleTest {
    @ParameterizedTest
    @EnumSource
    void quotesCommasQuotesAndLineBreaksButNoNumberSign(CsvStyle style) {
        assertThat(style.line(List.of("#1", "a,b", "a\"b", "a\nb", "a\rb", " =c ")))
                .isEqualTo("#1,\"a,b\",\"a\"\"b\",\"a\nb\",\"a\rb\", =c ");
    }

    @Test
    void stylesDifferInEmptyTextsAndOtherSeparators() {
        assertThat(CsvStyle.MINIMAL.line(List.of("", "a;b", "a\tb"))).isEqualTo(",a;b,a\tb");
        assertThat(CsvStyle.NULLABLE.line(Arrays.asList(null, "", "a;b", null)))
                .isEqualTo(",\"\",a;b,");
        assertThat(CsvStyle.SPREADSHEET.line(List.of("", "a;b", "a\tb")))
                .isEqualTo(",\"a;b\",\"a\tb\"");
    }
}
