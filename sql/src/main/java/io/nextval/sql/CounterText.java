package io.nextval.sql;

import io.nextval.sql.statement.AdvanceCounters;
import io.nextval.sql.statement.AlterCounters;
import io.nextval.sql.statement.AlterSequenceQuota;
import java.util.stream.Collectors;

/** Writes the statements about counters as canonical SQL. Stateless. */
final class CounterText {
    private CounterText() {}

    static String of(AlterCounters alter) {
        return "ALTER SEQUENCE "
                + alter.name().toSql()
                + switch (alter.setting()) {
                    case CLOSE_BEFORE -> " CLOSE BEFORE " + date((int) alter.value());
                    case NEW_COUNTERS_SKIP -> " NEW COUNTERS SKIP " + alter.value();
                    case QUOTA -> " QUOTA COUNTERS " + AlterSequenceQuota.text(alter.value());
                };
    }

    static String of(AdvanceCounters advance) {
        return advance.positions().stream()
                .map(CounterText::position)
                .collect(
                        Collectors.joining(
                                ", ",
                                "ALTER SEQUENCE " + advance.name().toSql() + " ADVANCE COUNTERS ",
                                ""));
    }

    private static String position(AdvanceCounters.Position position) {
        return "("
                + (position.series().isEmpty() ? "NULL" : ExpressionText.string(position.series()))
                + ", "
                + date(position.day())
                + ", "
                + position.value()
                + (position.called() ? ")" : ", false)");
    }

    private static String date(int day) {
        return day == Days.NONE ? "NULL" : ExpressionText.string(Days.text(day));
    }
}
