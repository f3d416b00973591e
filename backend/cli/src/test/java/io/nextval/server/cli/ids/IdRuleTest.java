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

    private static List<StoredIds> ids(long first, long last) {
        BigInteger end = BigInteger.valueOf(last);
        return List.of(new StoredIds(BigInteger.valueOf(first), end, end));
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
        IdEvidence to = rule(options, recorded, known, true).after(ids(id, id), null, List.of());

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
                long last = rule.after(ids(id, id), null, List.of()).lastValue();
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
    void doubtsIdsThatEndBeforeTheBlockOfTheLastKnownValue() throws SqlException {
        IdRule rule = rule("INCREMENT 50", "", 501, true);

        assertThat(rule.doubtOfAge(ids(1, 452))).isNull();
        assertThat(rule.doubtOfAge(ids(1, 451)))
                .isEqualTo("its stored ids end before its known position 501");
        assertThat(rule("INCREMENT 50", "", 551, false).doubtOfAge(ids(1, 452))).isNull();
    }

    @Test
    void doubtsIdsOutsideTheRangeUnlessTheOptimizersAreRecorded() throws SqlException {
        List<StoredIds> beyond =
                List.of(new StoredIds(BigInteger.ONE, BigInteger.valueOf(5000), BigInteger.TEN));
        String towardZero = "INCREMENT -1 MINVALUE 1 MAXVALUE 100000 START 1000";

        assertThat(rule("MAXVALUE 999", "", 1, true).doubtOfRange(beyond))
                .contains("beyond its MAXVALUE 999");
        assertThat(rule("MAXVALUE 999", "none", 1, true).doubtOfRange(beyond)).isNull();
        assertThat(rule("MAXVALUE 999", "hilo 50", 1, true).reach()).isEqualTo(49_950);
        assertThat(rule(towardZero, "", 1000, true).doubtOfRange(ids(50_000, 900)))
                .contains("toward zero");
        assertThat(rule(towardZero, "", 1000, true).doubtOfRange(ids(1000, 900))).isNull();
        assertThat(rule("START 1000", "", 1000, true).doubtOfRange(ids(1, 1200))).isNull();
    }
}
