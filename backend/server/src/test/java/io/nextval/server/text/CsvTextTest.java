package io.nextval.server.text;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** No part of a cell becomes a formula, wherever a spreadsheet splits the line. */
@Timeout(30)
class CsvTextTest {
    @Test
    void marksEachPlaceAtWhichAFormulaCouldBegin() {
        assertThat(CsvText.inert("=1+1")).isEqualTo("'=1+1");
        assertThat(CsvText.inert("a;=2+2;b\n=3+3\t@x;\"+4"))
                .isEqualTo("a;'=2+2;b\n'=3+3\t'@x;'\"+4");
        assertThat(CsvText.inert("a=1; b-2, -3")).isEqualTo("a=1; b-2, -3");
    }
}
