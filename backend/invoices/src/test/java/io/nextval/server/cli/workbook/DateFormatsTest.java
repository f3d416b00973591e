package io.nextval.server.cli.workbook;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(30)
final class DateFormatsTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "m/d/yy",
                "d \"de\" mmmm \"de\" yyyy",
                "[$-C0A]d\\ \"de\"\\ mmmm;@",
                "yyyy\"년\" m\"월\" d\"일\"",
                "[$-FC19]dd\\ mmmm\\ yyyy\\ \"г.\"",
                "ДД.ММ.ГГГГ",
                "[$-411]ggge\"年\"m\"月\"d\"日\"",
                "d-mmm h:mm:ss.000 AM/PM"
            })
    void recognizesDatesInAnyLanguage(String code) {
        assertThat(DateFormats.isDate(code)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "\"S-\"00000",
                "\\D\\-0000",
                "\"YY\"0",
                "General",
                "Standard",
                "@",
                "[Red]#,##0.00",
                "0.00E+00",
                "#,##0 \"days\"",
                "#,##0\\ [$DM-407]"
            })
    void takesNoNumberForADate(String code) {
        assertThat(DateFormats.isDate(code)).isFalse();
    }
}
