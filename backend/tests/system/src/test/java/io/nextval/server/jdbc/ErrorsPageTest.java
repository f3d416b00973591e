package io.nextval.server.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/** Every row of the table of errors has a test that provokes it through a real pool. */
@Timeout(30)
class ErrorsPageTest {
    /** By class and state; a row of the page may have several states. */
    private static final Map<String, List<String>> TESTS =
            Map.ofEntries(
                    row("SQLTransientConnectionException `08001`", "canNotConnectIs08001"),
                    row(
                            "SQLNonTransientConnectionException `08001`",
                            "aUrlThatCanNotBeReadIs08001"),
                    row("SQLNonTransientConnectionException `08006`", "lostIs08006"),
                    row(
                            "SQLNonTransientConnectionException `08007`",
                            "outcomeUnknownOfSetvalIs08007",
                            "outcomeUnknownOfDdlIs08007"),
                    row("SQLNonTransientConnectionException `08003`", "anAbortedConnectionIs08003"),
                    row("SQLInvalidAuthorizationSpecException `28P01`", "aWrongPasswordIs28P01"),
                    row("SQLInvalidAuthorizationSpecException `28000`", "aMissingLoginIs28000"),
                    row(
                            "SQLTimeoutException `57014`",
                            "theQueryTimeoutIs57014",
                            "cancelFromAnotherThreadIs57014"),
                    row("SQLTransientException `NV001`", "noAnswerFromTheGroupIsNv001AndTransient"),
                    row("SQLTransientException `53xxx`", "aServerThatIsBusyIs53000AndTransient"),
                    row("SQLSyntaxErrorException `42601`", "syntaxIs42601"),
                    row("SQLSyntaxErrorException `42P01`", "aMissingSequenceIs42P01"),
                    row("SQLSyntaxErrorException `42P07`", "aSequenceThatExistsIs42P07"),
                    row("SQLSyntaxErrorException `42501`", "aMissingPrivilegeIs42501"),
                    row("SQLDataException `2200H`", "anExhaustedSequenceIs2200H"),
                    row("SQLDataException `22003`", "aNumberThatDoesNotFitIs22003"),
                    row("SQLDataException `22023`", "aBadArgumentIs22023"),
                    row("SQLNonTransientException `25006`", "aReadOnlyConnectionIs25006"),
                    row(
                            "SQLNonTransientException `55000`",
                            "nothingDrawnYetIs55000",
                            "aClosedStatementOrResultIs55000"),
                    row("SQLFeatureNotSupportedException `0AX00`", "anUnsupportedFeatureIs0AX00"),
                    row("BatchUpdateException that of its cause", "aBatchFailsAsItsStatementDid"));

    private static Map.Entry<String, List<String>> row(String row, String... tests) {
        return Map.entry(row, List.of(tests));
    }

    private static List<String> states(ErrorsPage.Row row) {
        return Arrays.stream(row.states().split(", ", -1))
                .map(state -> row.type() + " " + state)
                .toList();
    }

    private static boolean exists(String test) {
        return List.of(JdbcErrorsIT.class, JdbcLoginErrorsIT.class).stream()
                .flatMap(type -> Arrays.stream(type.getDeclaredMethods()))
                .anyMatch(
                        method ->
                                method.getName().equals(test)
                                        && method.isAnnotationPresent(Test.class));
    }

    @Test
    void everyRowHasATest() throws IOException {
        assertThat(ErrorsPage.rows())
                .flatExtracting(ErrorsPageTest::states)
                .containsExactlyInAnyOrderElementsOf(TESTS.keySet());
        assertThat(TESTS.values().stream().flatMap(List::stream)).allMatch(ErrorsPageTest::exists);
    }
}
