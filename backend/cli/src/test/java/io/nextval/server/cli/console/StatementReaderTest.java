package io.nextval.server.cli.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.List;

@Timeout(30)
final class StatementReaderTest {
    @Test
    void separatesAtSemicolonsOutsideQuotesAndComments() throws IOException {
        assertThat(
                        read(
                                """
                                create sequence a; drop
                                sequence "a;b" -- not here; not yet
                                ;
                                /* nor; here */ select ';', 'it''s';
                                select $$;$$
                                """))
                .containsExactly(
                        "create sequence a",
                        "drop\nsequence \"a;b\" -- not here; not yet",
                        "/* nor; here */ select ';', 'it''s'",
                        "select $$;$$");
    }

    @Test
    void endsAStatementAtBackslashG() throws IOException {
        assertThat(read("select\n1\\g\nselect '\\g ' -- \\g\n\\g out\n\\g\nselect 2; select 3 \\g"))
                .containsExactly(
                        "\\g\nselect\n1",
                        "\\g out\nselect '\\g ' -- \\g",
                        "\\g",
                        "select 2",
                        "\\g\nselect 3");
        assertThat(StatementReader.mark("select 1 \\g")).isEmpty();
        assertThat(StatementReader.mark("select 1 \\g\nselect")).isEqualTo("-");
        assertThat(StatementReader.mark("select ' \\g")).isEqualTo("'");
    }

    @Test
    void endsLinesAsTheFirstOneEnds() throws IOException {
        String script = "-- a\n\\echo b\nselect 'c\n\nd';\ncreate sequence e\n/\n";
        List<String> statements = List.of("\\echo b", "select 'c\n\nd'", "create sequence e");
        for (String end : List.of("\n", "\r\n", "\r")) {
            assertThat(read(script.replace("\n", end))).isEqualTo(statements);
        }
        assertThat(read("\n" + script.replace("\n", "\r\n")))
                .containsExactly("\\echo b", "select 'c\r\n\r\nd'", "create sequence e");
    }

    @Test
    void givesNothingForBlanksAndEmptyStatements() throws IOException {
        assertThat(read("")).isEmpty();
        assertThat(read("\n \n;;\n-- only a comment\n;")).isEmpty();
    }

    @Test
    void givesAStatementAsSoonAsItsLineHasCome() throws IOException {
        StatementReader reader = new StatementReader(new BufferedReader(new StringReader("")));
        reader.add("select 1; select");
        assertThat(reader.poll()).isNull();
        assertThat(reader.inStatement()).isTrue();
        reader.add("2;");
        assertThat(reader.poll()).isEqualTo("select 1");
        assertThat(reader.poll()).isEqualTo("select\n2");
        assertThat(reader.poll()).isNull();
        assertThat(reader.inStatement()).isFalse();
    }

    @Test
    void givesACommandOfTheConsoleWithItsLine() throws IOException {
        assertThat(
                        read(
                                """
                                \\ds
                                  \\d orders
                                select 1; \\watch 2
                                select '
                                \\q'; \\echo it's
                                select
                                \\ds
                                ;
                                """))
                .containsExactly(
                        "\\ds",
                        "\\d orders",
                        "select 1",
                        "\\watch 2",
                        "select '\n\\q'",
                        "\\echo it's",
                        "select\n\\ds");
    }

    @Test
    void skipsCommentsBeforeACommand() throws IOException {
        assertThat(read("-- it's; one\n/* and; two */ -- three\n\\echo x\n/* four */ \\ds\n"))
                .containsExactly("\\echo x", "\\ds");
        assertThat(read("/* open\n\\echo x\n*/ select 1;"))
                .containsExactly("/* open\n\\echo x\n*/ select 1");
    }

    @Test
    void endsADefinitionAtALoneSlash() throws IOException {
        assertThat(read("create sequence a;\n/\nalter sequence a\n / \nselect 4\n/\n2;\n/"))
                .containsExactly("create sequence a", "alter sequence a", "select 4\n/\n2");
        assertThat(read("comment on sequence a is '\n/\n';\n-- c\n/\n-- d\ndrop sequence a\n/"))
                .containsExactly("comment on sequence a is '\n/\n'", "drop sequence a");
    }

    @ParameterizedTest
    @CsvSource(
            quoteCharacter = '`',
            value = {
                "``, =",
                "-- only a comment, =",
                "select, -",
                "select 1; select, -",
                "select 'a, '",
                "select 'a''b, '",
                "select 'a', -",
                "select \"a, \"",
                "select /* a, *",
                "select $x$ a, $",
                "select 1;, ``",
                "select 1; -- done, ``",
                "\\d 'a, ``",
                "select 1; \\watch, ``"
            })
    void returnsThePromptMarkerOfIncompleteInput(String text, String mark) {
        assertThat(StatementReader.mark(text)).isEqualTo(mark);
    }

    @Test
    void countsTheLines() throws IOException {
        StatementReader reader =
                new StatementReader(new BufferedReader(new StringReader("a;\n\nb\n;\nc;")));
        assertThat(reader.next()).isEqualTo("a");
        assertThat(reader.lines()).isEqualTo(1);
        assertThat(reader.next()).isEqualTo("b");
        assertThat(reader.lines()).isEqualTo(4);
    }

    @Test
    void refusesAHugeLineAndAQuoteThatHidesAllLaterSemicolons() {
        assertThatThrownBy(() -> read("a;\n" + "x".repeat(2_000_000)))
                .hasMessageContaining("line 2 of the SQL has more than");
        assertThatThrownBy(() -> read("select \"a;\n" + "create sequence b;\n".repeat(60_000)))
                .hasMessageContaining("a quote may be missing");
    }

    @Test
    void readsAnyNumberOfCommentLinesBetweenStatements() throws IOException {
        String comments =
                "-- Sequence: public tenant_invoice_id_seq 1 false 0 0\n\n".repeat(40_000);

        assertThat(read("a;\n" + comments + "b; -- c\n" + comments)).containsExactly("a", "b");
        assertThat(read("select '\n-- text\n';")).containsExactly("select '\n-- text\n'");
        assertThat(read("\n-- ends here\rselect 1;"))
                .singleElement()
                .asString()
                .endsWith("select 1");
    }

    @Test
    void refusesTextThatNeverEnds() {
        String line = "x".repeat(1000) + "\n";
        assertThatThrownBy(() -> read("select '" + line.repeat(1100)))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("no semicolon within 1048576 characters");
    }

    private static List<String> read(String text) throws IOException {
        StatementReader reader = new StatementReader(new BufferedReader(new StringReader(text)));
        List<String> statements = new ArrayList<>();
        for (String sql = reader.next(); sql != null; sql = reader.next()) {
            statements.add(sql);
        }
        return statements;
    }
}
