package io.nextval.server.endpoint.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nextval.fuzz.FuzzSeeds;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.Stream;

/** Splitting a client's text into statements, and rewriting their placeholders. */
@Timeout(60)
final class SqlTextTest {

    @Test
    void keepsTheLengthSoThatErrorPositionsAreRight() throws SQLException {
        assertThat(SqlText.of("SELECT setval($2, $10), $2"))
                .containsExactly(new SqlText("SELECT setval(? , ?  ), ? ", 0, List.of(2, 10, 2)));
    }

    @Test
    void ignoresParametersAndSemicolonsInQuotedText() throws SQLException {
        String quoted = "SELECT '$1;', \"$1;\", $a$ $1; $a$ /* $1; */";
        assertThat(SqlText.of(quoted)).singleElement().matches(text -> text.parameters().isEmpty());
    }

    @Test
    void reportsWhereEachStatementBegins() throws SQLException {
        assertThat(SqlText.of(" BEGIN;;\nSELECT $1; -- end"))
                .containsExactly(
                        new SqlText("BEGIN", 1, List.of()),
                        new SqlText("SELECT ? ", 9, List.of(1)));
        assertThat(SqlText.of("-- ping")).isEmpty();
        assertThat(SqlText.of(" ; ")).isEmpty();
    }

    @Test
    void rejectsQuestionMarkPlaceholders() {
        assertThatThrownBy(() -> SqlText.of("SELECT ?")).hasMessageContaining("near \"?\"");
    }

    @Test
    void parsesDeallocate() throws SQLException {
        assertThat(command("DEALLOCATE ALL")).isEqualTo(new PreparedCommand.Deallocate(null));
        assertThat(command("deallocate prepare S_1"))
                .isEqualTo(new PreparedCommand.Deallocate("s_1"));
        assertThat(command("DEALLOCATE \"_pg3_\"\"0\""))
                .isEqualTo(new PreparedCommand.Deallocate("_pg3_\"0"));
        assertThat(command("DEALLOCATE p /* open")).isEqualTo(new PreparedCommand.Deallocate("p"));
        assertThat(command("SELECT 1")).isNull();
    }

    @Test
    void acceptsUnicodeSpacesAndSignsInAStatementName() throws SQLException {
        assertThat(command("\u3000DEALLOCATE @p#1\u2003"))
                .isEqualTo(new PreparedCommand.Deallocate("@p#1"));
    }

    @Test
    void readsOrRefusesAnyDamagedCommand() throws Exception {
        List<byte[]> seeds =
                Stream.of(
                                "PREPARE \"p\" (varchar(9), pg_catalog.int8) AS SELECT number_for($1, $2)",
                                "EXECUTE p ('it''s', -5, uuid 'a', 'b'::bytea, CAST('c' AS uuid))",
                                "DEALLOCATE PREPARE p")
                        .map(text -> text.getBytes(StandardCharsets.UTF_8))
                        .toList();
        FuzzSeeds.damaged(
                seeds,
                20_000,
                input -> {
                    try {
                        for (SqlText text : SqlText.of(new String(input, StandardCharsets.UTF_8))) {
                            var unused = PreparedCommandReader.read(text);
                        }
                    } catch (SQLException e) {
                        assertThat(e.getSQLState()).isIn("42601", "42704");
                    }
                });
    }

    private static @Nullable PreparedCommand command(String sql) throws SQLException {
        return PreparedCommandReader.read(SqlText.of(sql).get(0));
    }
}
