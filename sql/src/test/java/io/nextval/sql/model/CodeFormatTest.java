package io.nextval.sql.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.rules.Per;
import io.nextval.sql.Parser;
import io.nextval.sql.error.SqlException;

import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.constraints.AlphaChars;
import net.jqwik.api.constraints.LongRange;
import net.jqwik.api.constraints.NumericChars;
import net.jqwik.api.constraints.StringLength;
import net.jqwik.api.statistics.Statistics;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.math.BigInteger;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Formats on generated input. Check digits are verified the way a recipient verifies them. */
final class CodeFormatTest {
    private static final String SEED = "20260401";
    private static final int DAY = Days.of(LocalDate.of(2026, 4, 1));

    private static Numbering numbering(Per per, String format) {
        return new Numbering(true, per, per == Per.YEAR ? 4 : 1, "", format);
    }

    private static int mod97(String text) {
        StringBuilder digits = new StringBuilder();
        text.toUpperCase(Locale.ROOT)
                .replaceAll("[^0-9A-Z]", "")
                .chars()
                .forEach(c -> digits.append(c <= '9' ? c - '0' : c - 'A' + 10));
        return new BigInteger(digits.toString()).mod(BigInteger.valueOf(97)).intValue();
    }

    @Property(tries = 500, seed = SEED)
    void checkDigitsVerify(
            @ForAll @LongRange(max = 999_999_999_999L) long number,
            @ForAll @AlphaChars @NumericChars @StringLength(min = 1, max = 8) String series) {
        assertThat(mod97(numbering(Per.NONE, "{series}-{N}/{mod97}").code(series, DAY, number)))
                .isEqualTo(1);

        String reference = numbering(Per.NONE, "RF{rf} {series} {N}").code(series, DAY, number);
        assertThat(mod97(reference.substring(4) + reference.substring(0, 4))).isEqualTo(1);

        String digits =
                numbering(Per.NONE, "{series}-{N}{luhn}")
                        .code(series, DAY, number)
                        .replaceAll("\\D", "");
        int sum = 0;
        for (int i = 0; i < digits.length(); i++) {
            int digit = digits.charAt(digits.length() - 1 - i) - '0';
            sum += i % 2 == 0 ? digit : "0246813579".charAt(digit) - '0';
        }
        assertThat(sum % 10).isZero();
    }

    @Provide
    Arbitrary<String> formats() {
        Arbitrary<String> piece =
                Arbitraries.of(
                        "{N}",
                        "{N:2}",
                        "{series}",
                        "{YY}",
                        "{EEEE}",
                        "{MM}",
                        "{DD}",
                        "{luhn}",
                        "{mod97}",
                        "RF{rf}",
                        "-",
                        "1",
                        "a",
                        "é",
                        "{",
                        "}",
                        ":",
                        "\n");
        return piece.list().ofMaxSize(7).map(pieces -> String.join("", pieces));
    }

    @Property(tries = 20_000, seed = SEED)
    void aFormatIsRefusedOrGivesEveryNumberItsOwnText(
            @ForAll("formats") String format, @ForAll Per per) throws SqlException {
        Numbering numbering = numbering(per, format);
        String problem = numbering.problem(SequenceOptions.NONE.resolve());
        Statistics.collect(problem == null);
        Statistics.coverage(coverage -> coverage.check(true).count(accepted -> accepted > 200));
        if (problem != null) {
            assertThat(problem).startsWith("FORMAT ");
            return;
        } else if (format.isEmpty()) {
            return;
        }
        boolean showsSeries =
                !numbering.code("a", DAY, 1).equals(numbering.code("aa", DAY, 1))
                        && format.replace("{{", "").contains("{series}");
        Map<String, String> counters = new HashMap<>();
        for (String series :
                showsSeries ? List.of("1", "11", "1-", "-1", "1-1", "a", "1a") : List.of("1")) {
            for (int day : new int[] {DAY - 1, DAY, DAY + 1, DAY + 31, DAY + 365}) {
                for (long number : new long[] {1, 11, 111, 26, 126}) {
                    String counter = series + " " + numbering.periodStart(day) + " " + number;
                    assertThat(counters.put(numbering.code(series, day, number), counter))
                            .isIn(null, counter);
                }
            }
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "CREATE SEQUENCE s WITH SERIES PER YEAR STARTING MONTH 4 TIME ZONE 'Asia/Kolkata' FORMAT 'it''s {YY}/{N:6}'",
                "ALTER SEQUENCE s WITHOUT SERIES NO PERIOD NO TIME ZONE NO FORMAT",
                "CREATE SEQUENCE s PER YEAR STARTING MONTH 1 DAY 6 FORMAT '{YY}{N}' FORMAT 'X{YY}{X:8}' FROM '2027-01-06' WITH DATES IN ORDER SECRET '000102030405060708090a0b0c0d0e0f'",
                "ALTER SEQUENCE s PER WEEK WITHOUT DATES IN ORDER",
                "SELECT number_of('s', ?, series => 'a')",
                "SELECT secret_of(?)",
                "ALTER SEQUENCE s CLOSE BEFORE '2026-04-01'",
                "ALTER SEQUENCE s NEW COUNTERS SKIP 1000",
                "ALTER SEQUENCE s QUOTA COUNTERS DEFAULT",
                "ALTER SEQUENCE s ADVANCE COUNTERS ('o''b', '2026-04-01', -41), (NULL, NULL, 7, false)",
                "SELECT nextcode(?, on_date => ?, key => CAST(? AS uuid), series => 7) AS code",
                "SELECT setval('s', ?, FALSE, series => 'a')",
                "SELECT void('s', 1, 2, 'why', series => ?, on_date => '2026-03-31')"
            })
    void statementsAreWrittenAsTheyAreRead(String sql) throws SqlException {
        assertThat(Parser.parse(sql).toSql()).isEqualTo(sql);
    }
}
