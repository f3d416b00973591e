package io.nextval.server.cli.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.nextval.server.golden.SqlPages;
import io.nextval.server.query.view.CatalogView;
import io.nextval.sql.model.CodeFormat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.io.IOException;
import java.util.List;
import java.util.regex.Pattern;

/** {@code \\h} covers everything that the manual shows. */
@Timeout(60)
final class HelpTextTest {
    /** Forms of other databases, which are accepted for their scripts. */
    private static final Pattern FOREIGN = Pattern.compile("ALTER (TABLE|SESSION|SCHEMA)|DO");

    @Test
    void everyStatementOfTheManualHasHelp() throws IOException {
        StringBuilder manual = new StringBuilder();
        for (String page : SqlPages.NAMES) {
            manual.append(SqlPages.read(page));
        }
        List<String> statements =
                Pattern.compile("(?m)^((?:CREATE|ALTER|DROP) [A-Z]+|[A-Z]{3,})(?=[ ;]).*;")
                        .matcher(manual)
                        .results()
                        .map(found -> found.group(1))
                        .filter(FOREIGN.asMatchPredicate().negate())
                        .distinct()
                        .toList();

        assertThat(statements)
                .contains("GRANT", "CREATE USER", "SET")
                .allSatisfy(
                        name ->
                                assertThat(HelpText.statement(name))
                                        .contains(name)
                                        .doesNotContain("no help"));
    }

    @Test
    void everyViewIsListedWithItsColumns() {
        assertThat(HelpText.statement("views").lines()).containsAll(CatalogView.names());
        assertThat(CatalogView.names())
                .allSatisfy(
                        name -> assertThat(HelpText.statement(name)).startsWith("View " + name));
        assertThat(HelpText.statement("pg_sequences")).contains("last_value int8");
    }

    @Test
    void everyFunctionThatSelectsACounterShowsItsArguments() {
        assertThat(
                        List.of(
                                "nextcode",
                                "peekcode",
                                "nextval",
                                "number_for",
                                "setval",
                                "advance",
                                "settle",
                                "void",
                                "settled",
                                "forget"))
                .allSatisfy(
                        name ->
                                assertThat(HelpText.statement(name))
                                        .contains(name + "(", "series =>", "on_date =>"));
        assertThat(HelpText.statement("create sequence"))
                .contains("WITH SERIES", "STARTING MONTH", "TIME ZONE", "FORMAT");
        assertThat(HelpText.statement("alter sequence"))
                .contains(
                        "CLOSE BEFORE", "ADVANCE COUNTERS", "NEW COUNTERS SKIP", "QUOTA COUNTERS");
    }

    @Test
    void theHelpOfFormatListsEveryFieldThatTheParserKnows() {
        String known =
                catchThrowable(() -> CodeFormat.of("{q}"))
                        .toString()
                        .split("the fields are", -1)[1];
        assertThat(Pattern.compile("\\{\\w+").matcher(known).results())
                .hasSizeGreaterThan(10)
                .allSatisfy(
                        field -> assertThat(HelpText.statement("format")).contains(field.group()));
    }
}
