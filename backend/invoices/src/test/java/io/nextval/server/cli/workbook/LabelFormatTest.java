package io.nextval.server.cli.workbook;

import static org.assertj.core.api.Assertions.assertThat;

import static java.util.Objects.requireNonNull;

import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(30)
final class LabelFormatTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "General | 42 | 42",
                "0 | 1042 | 1042",
                "000000 | 42 | 000042",
                "0000-0000 | 20260042 | 2026-0042",
                "00\\/## | 12345 | 123/45",
                "[Blue]\"R;20\"General;0 | 7 | R;207"
            })
    void showsANumberAsASpreadsheetDoes(String code, String digits, String label) {
        assertThat(requireNonNull(LabelFormat.of(code)).apply(digits)).isEqualTo(label);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "@", "#,##0", "0.00", "0%", "0E+00", "[<10]00;0", "0_)"})
    void theFormatOfAnAmountIsNoLabel(String code) {
        assertThat(LabelFormat.of(code)).isNull();
    }
}
