package io.nextval.server.query.pattern;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nextval.server.query.value.Budget;
import io.nextval.server.query.value.QueryException;
import io.nextval.server.query.value.QueryLimits;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What a regular expression may cost; what it matches is in the golden queries. */
@Timeout(60)
final class RegularExpressionTest {
    @Test
    void endsARegularExpressionWhoseTimeIsOver() {
        RegularExpression expression = RegularExpression.of("(a?){200}b", false);
        String text = "a".repeat(10_000);
        assertThat(expression.matches(text, new Budget(QueryLimits.RUN_MILLIS_MAX, 0))).isFalse();
        assertThatThrownBy(() -> expression.matches(text, new Budget(-1, 0)))
                .isInstanceOfSatisfying(
                        QueryException.class, e -> assertThat(e.sqlState()).isEqualTo("57014"));
    }
}
