package io.nextval.server.cli.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nextval.server.cli.connect.Target;
import io.nextval.server.cli.console.result.Display;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;

/** The console with more sequences than it fetches at once. */
@Timeout(240)
@Tag("thorough")
class LongListIT {
    private static final String URL = "jdbc:nextval:mem:long-list";
    private static final int SEQUENCES = 1_500;

    @Test
    void listsEachSequenceOnceAndCompletesAPrefix() throws Exception {
        List<String> names = new ArrayList<>();
        try (Connection connection = DriverManager.getConnection(URL);
                Statement statement = connection.createStatement()) {
            for (int i = 0; i < SEQUENCES; i++) {
                names.add(String.format(Locale.ROOT, "s%05d", i));
                statement.addBatch("CREATE SEQUENCE " + names.get(i));
            }
            statement.executeBatch();

            assertThat(list("").lines().map(LongListIT::name).filter(n -> n.matches("s\\d+")))
                    .containsExactlyElementsOf(names);
            assertThat(list("")).endsWith("(" + SEQUENCES + " rows)\n\n");
            assertThat(list("none")).endsWith("(0 rows)\n\n");
            statement.execute("CREATE SCHEMA \"A b\"");
            statement.execute("CREATE SEQUENCE \"A b\".one");
            assertThat(run("SHOW SEQUENCES"))
                    .isEqualTo(run("SHOW SEQUENCES LIKE '%'"))
                    .isEqualTo(run("show  sequences\nfrom PUBLIC;"))
                    .endsWith("(" + SEQUENCES + " rows)\n\n");
            assertThat(run("SHOW SEQUENCES FROM \"A b\""))
                    .isEqualTo(run("SHOW SEQUENCES FROM \"A b\" LIKE '%'"))
                    .contains("one", "(1 row)");
            assertThat(list("s0149*")).endsWith("(10 rows)\n\n");

            try (KnownNames known = new KnownNames(Target.of(URL, null, null))) {
                String last = names.get(SEQUENCES - 1);
                await().until(() -> known.get("s0149").contains(last));
                assertThat(known.get("s0149")).hasSize(10);
                await().until(() -> known.get("s00").contains(names.get(0)));
            }
        }
    }

    private static String name(String line) {
        String[] cells = line.split("\\|", -1);
        return cells.length > 1 ? cells[1].strip() : "";
    }

    private static String list(String pattern) throws Exception {
        return print(session -> new Describe(session).sequences(pattern));
    }

    private static String run(String statement) throws Exception {
        return print(session -> session.run(statement));
    }

    private static String print(Predicate<SqlSession> what) throws Exception {
        StringWriter text = new StringWriter();
        PrintWriter out = new PrintWriter(text);
        Output output = new Output(out, out, false);
        try (SqlSession session =
                SqlSession.open(Target.of(URL, null, null), output, new Display())) {
            assertThat(what.test(session)).isTrue();
        }
        return text.toString();
    }
}
