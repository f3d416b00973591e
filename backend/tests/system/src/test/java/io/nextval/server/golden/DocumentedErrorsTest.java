package io.nextval.server.golden;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.sql.error.SqlState;
import io.nextval.testkit.SourceTree;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Checks that docs/reference/sqlstates.md lists exactly the SQLSTATEs of the server and the driver.
 */
@Timeout(30)
class DocumentedErrorsTest {
    private static final Path ROOT = SourceTree.ROOT;

    /** A string literal of five digits or capitals, with at least one digit. */
    private static final Pattern LITERAL = Pattern.compile("\"((?=[A-Z]*\\d)[0-9A-Z]{5})\"");

    /**
     * Literals that are no SQLSTATE of Nextval: MySQL's error for a duplicate, the default of
     * {@code retryTimeout}, and a field of a FORMAT.
     */
    private static final Set<String> OTHER_LITERALS = Set.of("23000", "60000", "MOD97");

    @Test
    void hasOneRowForEachSqlStateAndNoOtherRow() throws Exception {
        Set<String> states = driverStates();
        for (Field constant : SqlState.class.getFields()) {
            states.add((String) constant.get(null));
        }
        assertThat(rows())
                .extracting(row -> row.get(0))
                .containsExactlyInAnyOrderElementsOf(states);
    }

    @Test
    void everyRowHasACodeANameACauseAndAnAction() throws IOException {
        assertThat(rows()).allSatisfy(row -> assertThat(row).hasSize(4).noneMatch(String::isEmpty));
    }

    /** Returns the cells of all table rows, without the headers. */
    private static List<List<String>> rows() throws IOException {
        return Files.readAllLines(ROOT.resolve("docs/reference/sqlstates.md")).stream()
                .filter(line -> line.startsWith("| ") && !line.startsWith("| Code |"))
                .map(line -> line.substring(1, line.length() - 1).split("\\|", -1))
                .map(cells -> Stream.of(cells).map(String::strip).toList())
                .toList();
    }

    /** The driver does not depend on {@link SqlState}, so its codes are read from its sources. */
    private static Set<String> driverStates() throws IOException {
        Set<String> states = new TreeSet<>();
        for (String module : List.of("jdbc-driver", "jdbc-driver/protocol")) {
            try (Stream<Path> files = Files.walk(ROOT.resolve(module).resolve("src/main"))) {
                for (Path source :
                        files.filter(file -> file.toString().endsWith(".java")).toList()) {
                    LITERAL.matcher(Files.readString(source))
                            .results()
                            .forEach(literal -> states.add(literal.group(1)));
                }
            }
        }
        states.removeAll(OTHER_LITERALS);
        return states;
    }
}
