package io.nextval.server.query.pattern;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nextval.server.query.value.Budget;
import io.nextval.server.query.value.QueryException;
import io.nextval.server.query.value.QueryLimits;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks the limits, and the rules in which RE2/J differs from PostgreSQL. */
@Timeout(60)
final class RegularExpressionTest {
    @Test
    void stopsMatchingWhenTheQueryTimesOut() {
        RegularExpression expression = RegularExpression.of("(a?){200}b", false);
        String text = "a".repeat(10_000);
        assertThat(expression.matches(text, new Budget(QueryLimits.RUN_MILLIS_MAX, 0))).isFalse();
        assertThatThrownBy(() -> expression.matches(text, new Budget(-1, 0)))
                .isInstanceOfSatisfying(
                        QueryException.class, e -> assertThat(e.sqlState()).isEqualTo("57014"));
    }

    @Test
    void stopsAMatchThatIsAlreadyRunning() {
        RegularExpression expression = RegularExpression.of("((a?){50}){30}b", false);
        String text = "a".repeat(1_000_000);
        assertFails(() -> expression.matches(text, new Budget(500, 0)), "57014");
    }

    /** The expected values are PostgreSQL's, with the collation pg_c_utf8. */
    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            textBlock =
                    """
                    a|ab;       abc;          <ab:>c
                    (a)(b$)?;   abc;          <a:a>bc
                    A|[Aa]b;    abc;          <ab:>c
                    (.*?)_(.*); a_b_c;        <a_:a><b_:b>c
                    .*?(ab|a);  xab;          <xa:a>b
                    \\mfoo\\M;  foo éfoo foo; <foo:> éfoo <foo:>
                    \\M;        é b;          é<:> b<:>
                    a\\Yé;      aé a;         <aé:> a
                    a\\b;       a b;          a b
                    [^\\W_]+;   é1_b;         <é1:>_<b:>
                    _+;         ab;           ab
                    .;          😀;           <😀:>
                    (?i)É;      é;            <é:>
                    (?i)[^a];   Ab;           A<b:>
                    (?i)ᲀ;      a;            a
                    """)
    void matchesAsPostgresDoes(String pattern, String text, String expected) {
        assertThat(replace(new RegexFunctions(), text, pattern, budget())).isEqualTo(expected);
    }

    @Test
    void treatsANewlineAsAnOrdinaryCharacter() {
        assertThat(RegularExpression.of("^a.b$", false).matches("a\nb", budget())).isTrue();
        assertThat(RegularExpression.of("a$|^b", false).matches("a\nb", budget())).isFalse();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            textBlock =
                    """
                    (?<!a)b;  0AX00
                    (?i:a);   0AX00
                    (?x)a;    0AX00
                    [[.a.]];  0AX00
                    \\012;    0AX00
                    \\pL;     2201B
                    \\Qa\\E;  2201B
                    a\\z;     2201B
                    a*+;      2201B
                    a{256};   2201B
                    [a-c-e];  2201B
                    """)
    void rejectsWhatRe2WouldInterpretDifferently(String pattern, String sqlState) {
        assertFails(() -> RegularExpression.of(pattern, false), sqlState);
    }

    @ParameterizedTest
    @CsvSource({"(, 101", "\\w, 100", "a{255}, 30", "a, 20001"})
    void rejectsPatternsThatAreTooLarge(String part, int count) {
        assertThatThrownBy(() -> RegularExpression.of(part.repeat(count), false))
                .hasMessageEndingWith("too complex");
    }

    @Test
    void chargesTheMemoryOfCachedPatterns() {
        String pattern = "(a{100}){20}";
        Budget budget = new Budget(60_000, RegularExpression.of(pattern, false).bytes() * 3 / 2);
        RegexFunctions first = new RegexFunctions();
        assertThat(replace(first, "a", pattern, budget)).isEqualTo("a");
        assertThat(replace(first, "a", pattern + "b", budget)).isEqualTo("a");
        assertFails(() -> replace(new RegexFunctions(), "a", pattern, budget), "54000");
    }

    private static String replace(
            RegexFunctions functions, String text, String pattern, Budget budget) {
        Object[] arguments = {text, pattern, "<\\&:\\1>", "g"};
        return String.valueOf(functions.value(RegexFunctions.REPLACE, arguments, budget));
    }

    private static Budget budget() {
        return new Budget(60_000, 1 << 24);
    }

    private static void assertFails(Runnable action, String sqlState) {
        assertThatThrownBy(action::run)
                .isInstanceOfSatisfying(
                        QueryException.class, e -> assertThat(e.sqlState()).isEqualTo(sqlState));
    }
}
