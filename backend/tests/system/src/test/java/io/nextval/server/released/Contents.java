package io.nextval.server.released;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.testkit.ReleasedData;
import io.nextval.testkit.Sql;

import java.io.IOException;
import java.nio.file.Files;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/**
 * What a release's cluster or embedded node holds, as {@code cluster.txt} or {@code embedded.txt}
 * states it. {@code backend/tests/released/README.md} describes the format.
 */
record Contents(List<Fact> facts, List<Position> positions) {

    /** A query and its rows. The tag says why a copy of the cluster may lack them. */
    record Fact(String tag, String query, List<String> rows) {}

    /** The arguments of {@code nextval}, the value that it returns next, and the increment. */
    record Position(String arguments, long next, long increment) {
        long draw(String url) throws SQLException {
            return Long.parseLong(Sql.rows(url, "SELECT nextval(" + arguments + ")").get(0));
        }
    }

    static Contents read(ReleasedData release, String file) throws IOException {
        List<Fact> facts = new ArrayList<>();
        List<Position> positions = new ArrayList<>();
        for (String paragraph : Files.readString(release.file(file)).split("\n\n", -1)) {
            List<String> lines = paragraph.lines().filter(line -> !line.startsWith("#")).toList();
            String[] head = lines.get(0).split(": ", 2);
            List<String> rows = lines.subList(1, lines.size());
            if (head[0].equals("positions")) {
                for (String row : rows) {
                    String[] cells = row.split("\\|", -1);
                    long next = Long.parseLong(cells[1]);
                    positions.add(new Position(cells[0], next, Long.parseLong(cells[2])));
                }
            } else {
                facts.add(new Fact(head.length == 2 ? head[0] : "", head[head.length - 1], rows));
            }
        }
        assertThat(facts).isNotEmpty();
        assertThat(positions).isNotEmpty();
        return new Contents(facts, positions);
    }

    /** Asserts all facts except those with these tags. */
    void assertFacts(String url, String... except) throws SQLException {
        for (Fact fact : facts) {
            if (!List.of(except).contains(fact.tag())) {
                assertThat(Sql.rows(url, fact.query())).as(fact.query()).isEqualTo(fact.rows());
            }
        }
    }

    /** Draws from each counter, which must have issued so many values since the upgrade. */
    void assertDraws(String url, int earlier) throws SQLException {
        for (Position position : positions) {
            assertThat(position.draw(url))
                    .as(position.arguments())
                    .isEqualTo(position.next() + earlier * position.increment());
        }
    }
}
