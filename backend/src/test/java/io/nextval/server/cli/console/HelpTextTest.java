package io.nextval.server.cli.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.server.query.view.CatalogView;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/** {@code \\h} knows whatever the manual shows. */
@Timeout(60)
final class HelpTextTest {
    /** Forms of other databases, which are accepted for their scripts. */
    private static final Pattern FOREIGN = Pattern.compile("ALTER (TABLE|SESSION|SCHEMA)|DO");

    @Test
    void everyStatementOfTheManualHasHelp() throws IOException {
        String manual = Files.readString(Path.of("../docs/sql.md"));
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
}
