package io.nextval.routing.text;

import static org.assertj.core.api.Assertions.assertThat;

import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.Iterator;

final class StatementShapeTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            textBlock =
                    """
                    SELECT number_for('s', 'it''s')      | SELECT number_for('s', ?)     | [it's]
                    SELECT number_for(('s'), ('k'))      | SELECT number_for(('s'), (?)) | [k]
                    select settle('s', 007, -8)          | select settle('s', ?, -8)     | [7]
                    SELECT void('s', 1, 'why')           | SELECT void('s', ?, ?)        | [1, why]
                    SELECT void('s', 1, key => 2)        | SELECT void('s', 1, key => ?) | [2]
                    SELECT lpad(nextcode('s',key=>1), 9) | SELECT lpad(nextcode('s',key=>?), 9) | [1]
                    SELECT nextval('s', on_date => '2026-04-01'::date) | SELECT nextval('s', on_date => ?::date) | [2026-04-01]
                    """)
    void replacesTheArgumentsAfterTheName(String sql, String shape, String literals) {
        assertThat(StatementShape.of(sql))
                .isNotNull()
                .extracting(StatementShape::sql, found -> found.literals().toString())
                .containsExactly(shape, literals);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "SELECT nextval('s')",
                "SELECT number_for(?, 'k')",
                "SELECT number_for('s', 'k'::uuid)",
                "SELECT number_for('s', 'open",
                "SELECT nextval('s', on_date => '2026-02-30')",
                "SELECT 'number_for(''s'', 1)'",
                "EXPLAIN SELECT number_for('s', 'k')"
            })
    void leavesOtherLiteralsToTheCompiler(String sql) {
        assertThat(StatementShape.of(sql)).isNull();
    }

    @Property(tries = 3_000)
    void theShapeAndItsLiteralsGiveTheTextAgain(@ForAll("texts") String sql) {
        StatementShape shape = StatementShape.of(sql);
        if (shape == null) {
            return;
        }
        Iterator<Object> literals = shape.literals().iterator();
        StringBuilder again = new StringBuilder();
        for (char c : shape.sql().toCharArray()) {
            Object value = c == '?' ? literals.next() : (Object) c;
            again.append(
                    value instanceof String text ? "'" + text.replace("'", "''") + "'" : value);
        }
        assertThat(again).hasToString(sql);
    }

    @Provide
    Arbitrary<String> texts() {
        return Arbitraries.of(
                        ",", ",", ",", "(", ")", ")", "'", "'a'", "1", " ", "key=>", "::", "text",
                        "/*", "*/", "--", "\n", "$$", "E", "\"")
                .list()
                .ofMaxSize(12)
                .map(pieces -> "SELECT number_for('s'," + String.join("", pieces));
    }
}
