package io.nextval.server.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.server.cli.terminal.Streams;
import io.nextval.testkit.Sql;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.io.BufferedReader;
import java.io.PrintWriter;
import java.io.StringReader;
import java.io.StringWriter;
import java.sql.SQLException;
import java.util.List;

/** {@code nextval bench} on a cluster that exists; no assertion depends on its speed. */
@Timeout(120)
@Tag("thorough")
final class BenchIT {
    private static final String URL = "jdbc:nextval:mem:bench";

    @Test
    void comparesTheKindsInOneTableAndDropsOnlyItsOwnSequences() throws SQLException {
        Sql.execute(URL, "CREATE SEQUENCE orders");
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        Streams streams =
                new Streams(
                        new BufferedReader(new StringReader("")),
                        new PrintWriter(out),
                        new PrintWriter(err));
        String options = " --kinds --threads 2 --sequences 2 --warmup 0 --first 0 --seconds 1";

        int code = new Launcher(streams).run(("bench " + URL + options).split(" ", -1));

        assertThat(code).as("%s%s", out, err).isZero();
        for (String kind : List.of("strict", "ordered", "cached")) {
            assertThat(out.toString())
                    .containsPattern("\\n +2 +2 +warm +" + kind + " +[1-9]")
                    .containsPattern(kind + ": [1-9][\\d,]* values, 0 duplicates");
        }
        assertThat(out.toString())
                .containsOnlyOnce("values/s")
                .containsPattern("strict: .* 0 gaps")
                .containsPattern("ordered: .* 0 duplicates, 0 gaps")
                .containsPattern("ordered has [\\d.]+ × the rate of strict")
                .containsPattern("cached has [\\d.]+ × the rate of strict");
        assertThat(err.toString()).doesNotContain("cannot create");
        assertThat(Sql.rows(URL, "SELECT name FROM nextval.sequences")).containsExactly("orders");
    }
}
