package io.nextval.server.cli.console.result;

import static org.assertj.core.api.Assertions.assertThat;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.sql.SQLException;
import java.util.Arrays;

import javax.sql.rowset.CachedRowSet;

@Timeout(30)
final class FormatsTest {
    private static final @Nullable Object[][] ROWS = {
        {Long.MAX_VALUE, "a,\"b\"\nc\t\u0001"}, {-200L, null}, {0L, ""}
    };

    @Test
    void csvQuotesWhatNeedsIt() throws SQLException {
        Display display = new Display().format(OutputFormat.CSV);
        assertThat(print(display, ROWS))
                .isEqualTo(
                        """
                        nextval,name
                        9223372036854775807,"a,""b""
                        c\t\001"
                        -200,
                        0,""
                        """);
        assertThat(print(display)).isEqualTo("nextval,name\n");
    }

    @Test
    void csvKeepsTextsFromBecomingFormulasUnlessItIsRaw() throws SQLException {
        @Nullable Object[][] rows = {
            {-5L, "=1+1"},
            {1L, "+49 30"},
            {2L, "-2+3"},
            {3L, "@SUM(A1,A2)"},
            {4L, "\t=1"},
            {5L, "\r=1"},
            {6L, "a=b"}
        };
        assertThat(print(new Display().format(OutputFormat.CSV), rows))
                .isEqualTo(
                        "nextval,name\n-5,'=1+1\n1,'+49 30\n2,'-2+3\n3,\"'@SUM(A1,A2)\"\n4,'\t'=1\n5,\"'\r'=1\"\n6,a=b\n");
        assertThat(print(new Display().format(OutputFormat.RAW_CSV), rows))
                .isEqualTo(
                        "nextval,name\n-5,=1+1\n1,+49 30\n2,-2+3\n3,\"@SUM(A1,A2)\"\n4,\t=1\n5,\"\r=1\"\n6,a=b\n");
    }

    @Test
    void jsonIsAnArrayOfObjectsWithNumbersAsNumbers() throws SQLException {
        Display display = new Display().format(OutputFormat.JSON);
        assertThat(print(display, ROWS))
                .isEqualTo(
                        """
                        [{"nextval": "9223372036854775807", "name": "a,\\"b\\"\\nc\\t\\u0001"},
                         {"nextval": -200, "name": null},
                         {"nextval": 0, "name": ""}]
                        """);
        assertThat(print(display)).isEqualTo("[]\n");
    }

    @Test
    void expandedHasALineForEachValue() throws SQLException {
        Display display = new Display();
        display.expanded(Display.Expanded.ON);
        assertThat(print(display, new Object[] {12L, "one"}, new Object[] {3L, null}))
                .isEqualTo(
                        """
                        -[ RECORD 1 ]
                        nextval | 12
                        name    | one
                        -[ RECORD 2 ]
                        nextval | 3
                        name    |

                        """);
        assertThat(print(display)).isEqualTo("(0 rows)\n\n");
        assertThat(print(display, new Object[] {1L, "a long value"}))
                .startsWith("-[ RECORD 1 ]---------\n");
    }

    @Test
    void autoExpandsOnlyWhatIsWiderThanTheTerminal() throws SQLException {
        Display display = new Display();
        display.expanded(Display.Expanded.AUTO);
        assertThat(print(display, new Object[] {1L, "12345678"})).endsWith("(1 row)\n\n");
        for (int count : new int[] {1, 1_000, 1_001}) {
            Object[][] rows = new Object[count][];
            Arrays.fill(rows, new Object[] {1L, "123456789"});
            assertThat(print(display, rows))
                    .startsWith("-[ RECORD 1 ]")
                    .contains("RECORD " + count + " ]")
                    .doesNotContain("RECORD " + (count + 1) + " ]");
        }
    }

    private static String print(Display display, @Nullable Object[]... rows) throws SQLException {
        try (CachedRowSet set = SampleRows.of(rows)) {
            StringWriter out = new StringWriter();
            ResultPrinter.of(display, new PrintWriter(out), 20).print(set);
            return out.toString().replace(System.lineSeparator(), "\n");
        }
    }
}
