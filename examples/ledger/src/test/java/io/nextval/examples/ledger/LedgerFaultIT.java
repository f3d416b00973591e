package io.nextval.examples.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.examples.harness.Readme;
import io.nextval.examples.harness.Run;
import io.nextval.testkit.Clusters;
import io.nextval.testkit.Sql;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

@Timeout(180)
@Tag("nightly")
final class LedgerFaultIT {
    private static final String REPLICA =
            "\\d+ numbers, \\d+ void, [1-9]\\d* skipped, \\d+ refused,"
                    + " \\{alice=\\d+, bob=\\d+, carol=\\d+, dan=\\d+}";

    @RegisterExtension final Clusters clusters = new Clusters();

    @Test
    void replicasAreEqualAndNoEntryIsLostOrDuplicated() throws Exception {
        Readme readme = Readme.ofThisModule();
        Path folder = clusters.newDirectory();
        String url = clusters.start(1).url();
        Run run = readme.run(Map.of("URL", url, "FOLDER", folder.toString()));
        readme.assertShows(run, "number \\d+", REPLICA);

        List<String> replicas =
                run.output().lines().filter(line -> line.contains("replica")).toList();
        assertThat(replicas).hasSize(2);
        assertThat(state(replicas.get(0))).isEqualTo(state(replicas.get(1)));

        List<String> entries = entries(url, folder);
        long numbers = Sql.next(url, "entry") - 1;
        assertThat(state(replicas.get(0))).startsWith(numbers + " numbers, ");
        assertThat(entries).hasSize(Ledger.WRITERS * Ledger.ENTRIES_EACH + 1);
        assertThat(numbers).isGreaterThanOrEqualTo(entries.size() + 2L);
        assertThat(names(entries, "late-")).containsExactly("late-1");
        for (int writer = 1; writer <= Ledger.WRITERS; writer++) {
            String prefix = "w" + writer + "-";
            assertThat(names(entries, prefix))
                    .containsExactlyElementsOf(
                            IntStream.rangeClosed(1, Ledger.ENTRIES_EACH)
                                    .mapToObj(i -> prefix + i)
                                    .toList());
        }
    }

    @Test
    void printsItsUsage() throws Exception {
        Run run = Readme.ofThisModule().run(Map.of("URL", "", "FOLDER", ""));
        assertThat(run.exitCode()).isEqualTo(2);
        assertThat(run.errors()).contains("Usage: Ledger JDBC-URL FOLDER");
    }

    private static String state(String line) {
        return line.substring(line.indexOf(':') + 1).strip();
    }

    private static List<String> names(List<String> entries, String prefix) {
        return entries.stream()
                .filter(entry -> entry.startsWith(prefix))
                .map(entry -> entry.substring(0, entry.indexOf(' ')))
                .toList();
    }

    /** The entries whose numbers are settled, in their order. */
    private static List<String> entries(String url, Path folder) throws Exception {
        List<String> entries = new ArrayList<>();
        try (Connection connection = DriverManager.getConnection(url);
                Statement statement = connection.createStatement();
                ResultSet row =
                        statement.executeQuery(
                                "SELECT number FROM nextval.numbers WHERE state = 'settled'"
                                        + " ORDER BY number")) {
            while (row.next()) {
                entries.add(Files.readString(folder.resolve(row.getString(1))));
            }
        }
        return entries;
    }
}
