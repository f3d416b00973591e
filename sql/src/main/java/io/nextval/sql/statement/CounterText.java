package io.nextval.sql.statement;

import io.nextval.rules.SqlQuotes;
import io.nextval.sql.model.Days;
import io.nextval.sql.model.Identifier;

import java.util.List;
import java.util.StringJoiner;
import java.util.stream.Collectors;

/** Writes the statements about counters as canonical SQL. Stateless. */
final class CounterText {
    private CounterText() {}

    static String of(AdvanceCounters advance) {
        return advance.positions().stream()
                .map(CounterText::position)
                .collect(
                        Collectors.joining(
                                ", ",
                                "ALTER SEQUENCE " + advance.name().toSql() + " ADVANCE COUNTERS ",
                                ""));
    }

    static String of(CounterCall call) {
        StringJoiner arguments = new StringJoiner(", ", call.function().word() + '(', ")");
        arguments.add(ExpressionText.sequence(call.sequence()));
        call.values().forEach(value -> arguments.add(ExpressionText.of(value)));
        call.named()
                .forEach(
                        argument ->
                                arguments.add(
                                        argument.name() == NamedArgument.Name.CODE
                                                ? ExpressionText.of(argument.value())
                                                : of(argument)));
        Expression around = call.around();
        boolean plain =
                call.label()
                        .equals(
                                around == null
                                        ? call.function().word()
                                        : ExpressionText.label(around));
        return "SELECT "
                + (around == null ? arguments : ExpressionText.of(around, arguments.toString()))
                + (plain ? "" : " AS " + Identifier.quoteIfNeeded(call.label()));
    }

    static String of(NamedArgument argument) {
        return argument.name().word() + " => " + ExpressionText.of(argument.value());
    }

    /** The values of one name, as an ARRAY if there are several. */
    static String of(List<NamedArgument> values) {
        return values.size() == 1
                ? of(values.get(0))
                : values.stream()
                        .map(one -> ExpressionText.of(one.value()))
                        .collect(
                                Collectors.joining(
                                        ", ", values.get(0).name().word() + " => ARRAY[", "]"));
    }

    static String of(ShowCounters show) {
        return "SHOW COUNTERS OF "
                + show.name().toSql()
                + (show.withAccounts() ? " WITH ACCOUNTS" : "")
                + (show.cursor().isEmpty() ? "" : " FROM " + SqlQuotes.literal(show.cursor()));
    }

    private static String position(AdvanceCounters.Position position) {
        return "("
                + (position.series().isEmpty() ? "NULL" : SqlQuotes.literal(position.series()))
                + ", "
                + date(position.day())
                + ", "
                + position.value()
                + (position.called() ? ")" : ", false)");
    }

    private static String date(int day) {
        return day == Days.NONE ? "NULL" : SqlQuotes.literal(Days.text(day));
    }
}
