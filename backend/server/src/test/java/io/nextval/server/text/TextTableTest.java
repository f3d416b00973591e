package io.nextval.server.text;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.util.List;

@Timeout(30)
final class TextTableTest {
    private static final List<String> ROW = List.of("\uD835\uDD38bcdefg", "7");

    @Test
    void alignsByCodePointsAsPsqlDoes() {
        TextTable table = table(TextTable.Style.PSQL);
        assertThat(table.centeredHeader()).isEqualTo("  name   | next ");
        assertThat(table.header()).isEqualTo(" name    | next");
        assertThat(table.rule()).isEqualTo("---------+------");
        assertThat(table.line(ROW)).isEqualTo(" \uD835\uDD38bcdefg |    7");
    }

    @Test
    void acceptsShortRowsAndCellsThatDoNotFit() {
        TextTable table = table(TextTable.Style.INDENTED);
        assertThat(table.line(List.of("a"))).isEqualTo("  a");
        assertThat(table.line(List.of("much too long", "1"))).isEqualTo("  much too long     1");
    }

    private static TextTable table(TextTable.Style style) {
        TextTable table = new TextTable(style);
        table.addColumn("name", false);
        table.addColumn("next", true);
        table.fit(ROW);
        return table;
    }
}
