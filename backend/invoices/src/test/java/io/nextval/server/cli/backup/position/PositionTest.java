package io.nextval.server.cli.backup.position;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.sql.Parser;
import io.nextval.sql.error.SqlException;
import io.nextval.sql.statement.CreateSequence;

import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The position after a margin, for various options of CREATE SEQUENCE. */
@Timeout(60)
final class PositionTest {
    private static Position position(String options, long last, boolean called, long margin)
            throws SqlException {
        CreateSequence create = (CreateSequence) Parser.parse("CREATE SEQUENCE s " + options);
        return Position.of(create.options().resolve(), last, called, margin);
    }

    @ParameterizedTest
    @CsvSource({
        "'', 41, true, 1000, 1042",
        "'', 41, true, 0, 42",
        "'', 41, false, 0, 41",
        "'', 1, false, 1000, 1001",
        "INCREMENT 50, 51, true, 10, 601",
        "INCREMENT -3, -1, true, 2, -10",
        "MAXVALUE 9, 8, true, 0, 9",
        "MINVALUE -9223372036854775808, -9223372036854775808, true, 9223372036854775807, 0"
    })
    void continuesAfterTheMargin(String options, long last, boolean called, long margin, long next)
            throws SqlException {
        assertThat(position(options, last, called, margin))
                .isEqualTo(new Position(next, false, false));
    }

    @ParameterizedTest
    @CsvSource({
        "MAXVALUE 9, 9, true, 0, 9, false",
        "MAXVALUE 9 INCREMENT 3, 7, true, 1000, 7, false",
        "MAXVALUE 9 INCREMENT 3, 4, true, 1, 7, true",
        "MAXVALUE 9, 9, false, 1, 9, true",
        "MAXVALUE 9, 9, true, 9223372036854775807, 9, false",
        "INCREMENT -2 MINVALUE -9, -1, false, 5, -9, true",
        "'', 9223372036854775807, true, 1000, 9223372036854775807, false",
        "INCREMENT 9223372036854775807, 1, true, 0, 1, false"
    })
    void stopsAtTheLastValue(
            String options, long last, boolean called, long margin, long end, boolean cut)
            throws SqlException {
        assertThat(position(options, last, called, margin)).isEqualTo(new Position(end, true, cut));
    }

    @ParameterizedTest
    @CsvSource({
        "MAXVALUE 3 CYCLE, 3, true, 0, 1",
        "MAXVALUE 3 CYCLE, 3, true, 4, 2",
        "MAXVALUE 3 CYCLE, 2, true, 0, 3",
        "MINVALUE 5 MAXVALUE 9 INCREMENT 3 START 6 CYCLE, 6, false, 2, 5",
        "INCREMENT -1 MINVALUE -3 CYCLE, -3, true, 3, -1",
        "MINVALUE -9223372036854775808 CYCLE, 9223372036854775807, true, 0, -9223372036854775808"
    })
    void wrapsAroundWithCycle(String options, long last, boolean called, long margin, long next)
            throws SqlException {
        assertThat(position(options, last, called, margin))
                .isEqualTo(new Position(next, false, false));
    }
}
