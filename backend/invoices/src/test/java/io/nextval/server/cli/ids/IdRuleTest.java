package io.nextval.server.cli.ids;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.sql.Parser;
import io.nextval.sql.error.SqlException;
import io.nextval.sql.model.SequenceDefinition;
import io.nextval.sql.statement.CreateSequence;
import io.nextval.wire.optimizers.IdOptimizer;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.math.BigInteger;
import java.util.List;

/** The position after the stored ids. {@code StoredIdsIT} uses Hibernate's real optimizers. */
@Timeout(60)
final class IdRuleTest {
    private static IdRule rule(String options, String recorded, long value, boolean called)
            throws SqlException {
        SequenceDefinition definition =
                ((CreateSequence) Parser.parse("CREATE SEQUENCE s " + options)).options().resolve();
        return new IdRule(definition, IdOptimizer.parseAll(recorded), value, called);
    }

    private static List<StoredIds> ids(long last, String type) {
        BigInteger end = BigInteger.valueOf(last);
        return List.of(new StoredIds(ColumnRange.of("t.id", type), end, end));
    }

    @ParameterizedTest
    @CsvSource({
        "'', '', 7, 1500, 1500",
        "INCREMENT 50, '', 1, 59911, 59951",
        "INCREMENT 50, '', 1, 59951, 59951",
        "INCREMENT 50, '', 1, 59952, 60001",
        "INCREMENT 50, pooled 100, 1, 59951, 60001",
        "INCREMENT 10 START 3, '', 13, 25, 33",
        "INCREMENT -50, '', -1, -102, -151",
        "'', hilo 50, 1, 5001, 101",
        "'', legacy-hilo 50, 1, 5201, 101",
        "'', 'hilo 50, none', 1, 5001, 5001",
        "INCREMENT 50, '', 501, 20, 501",
        "INCREMENT 10 MAXVALUE 100, '', 1, 100, 91",
        "INCREMENT 50, '', 1, 9223372036854775807, 9223372036854775801",
        "INCREMENT -9223372036854775808, '', -1, -5, -1",
    })
    void movesByWholeIncrementsAndNeverBack(
            String options, String recorded, long known, long id, long expected)
            throws SqlException {
        IdEvidence to = rule(options, recorded, known, true).after(ids(id, "bigint"), List.of());

        assertThat(to.lastValue()).isEqualTo(expected);
        assertThat(to.called()).isTrue();
    }

    @Test
    void noBlockOfTheNextValueHasAStoredIdAndThatOfTheValueBeforeMayHave() throws SqlException {
        for (int increment : List.of(1, 2, 7, -1, -2, -7)) {
            int sign = Integer.signum(increment);
            String size = " " + Math.abs(increment);
            IdRule rule = rule("INCREMENT " + increment, "", 3L * sign, false);
            for (long distance = 3; distance < 40; distance++) {
                long id = distance * sign;
                long last = rule.after(ids(id, "bigint"), List.of()).lastValue();
                BigInteger next = BigInteger.valueOf(last + increment);

                for (IdOptimizer each :
                        IdOptimizer.parseAll("none, pooled" + size + ", pooled-lo" + size)) {
                    assertThat(each.lowest(next).longValue() * sign).isGreaterThan(distance);
                    assertThat(each.highest(next).longValue() * sign).isGreaterThan(distance);
                }
                assertThat((last - 3L * sign) % increment).isZero();
                assertThat((last - increment) * sign).isLessThan(distance);
            }
        }
    }

    @Test
    void theReachFollowsTheRecordedOptimizers() throws SqlException {
        assertThat(rule("MAXVALUE 999", "hilo 50", 1, true).reach()).isEqualTo(49_950);
    }

    @ParameterizedTest
    @CsvSource({
        "'', '', 1, 12, smallint, 32754",
        "INCREMENT 50, '', 1, 51, smallint, 653",
        "INCREMENT -1, '', -1, -12, smallint, 32755",
        "'', hilo 100, 1, 100, smallint, 325",
        "'', '', 1, 32767, smallint, 0",
        "'', '', 40000, 12, smallint, ",
        "AS integer, '', 1, 12, integer, ",
        "'', '', 1, 12, bigint, "
    })
    void countsTheValuesThatANarrowColumnHasLeft(
            String options, String recorded, long known, long id, String type, Long left)
            throws SqlException {
        assertThat(
                        rule(options, recorded, known, true)
                                .after(ids(id, type), List.of())
                                .valuesLeft())
                .isEqualTo(left);
    }
}
