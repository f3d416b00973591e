package io.nextval.server.cli.tables;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nextval.numbering.sql.database.JdbcColumns;
import io.nextval.server.cli.connect.SourceDatabase;
import io.nextval.server.config.StartupException;
import io.nextval.sql.model.QualifiedName;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.List;

@Timeout(30)
final class TableFileTest {
    static final String SHORTEST =
            """
            database = jdbc:postgresql://db/shop
            sequence = invoices
            table = invoice
            number-column = code
            """;

    static final String LONGEST =
            SHORTEST
                    + """

                    # A comment.
                    database-user = numbering
                    database-password-file = shop.password
                    database-name = shop-2
                    id-column=uid
                    key-column = document
                    placeholder = ''
                    touch-column = updated_at
                    timestamp-zone = Europe/Berlin
                    where = data ? 'invoice'
                      series-column = tenant
                    date-column = issued_on
                    default-today = true
                    when = status <> 'draft' AND kind = '#1'
                    order-by = created_at, uid
                    strict-guard = false
                    event-log = false
                    """;

    /** Puts the path of the password file in the place of the password. */
    static final TableSettings.Login LOGIN =
            (url, user, file) -> new SourceDatabase(url, user, String.valueOf(file), List.of());

    @Test
    void readsEveryKeyFromAFileThatWindowsWrote(@TempDir Path directory) throws IOException {
        Path file = directory.resolve("invoice.table");
        Files.writeString(file, LONGEST.replace("\n", "\r\n"), StandardCharsets.UTF_16);
        assertThat(TableFile.read(file).table("billing", LOGIN))
                .isEqualTo(
                        new InvoiceTable(
                                LOGIN.at(
                                        "jdbc:postgresql://db/shop",
                                        "numbering",
                                        directory.resolve("shop.password")),
                                new QualifiedName("billing", "invoices"),
                                new JdbcColumns(
                                        "invoice",
                                        "uid",
                                        "document",
                                        "code",
                                        "",
                                        "tenant",
                                        "issued_on",
                                        true,
                                        ZoneId.of("Europe/Berlin"),
                                        "data ? 'invoice'",
                                        "status <> 'draft' AND kind = '#1'",
                                        "created_at, uid",
                                        "updated_at"),
                                "shop-2",
                                false,
                                false));
    }

    @ParameterizedTest
    @CsvSource({"series-column, tenant", "date-column, created_at", "when, is_ready"})
    void refusesWhatWouldReorderAnEventLog(String key, String value) {
        String log = SHORTEST + "event-log = true\n";
        assertThat(table(log).isEventLog()).isTrue();
        assertThatThrownBy(() -> table(log + key + " = " + value))
                .isInstanceOf(StartupException.class)
                .hasMessageStartingWith("t: event-log excludes " + key + ", because");
    }

    @Test
    void hasTheDefaultsOfTheDriver() {
        assertThat(table(SHORTEST).columns())
                .isEqualTo(
                        new JdbcColumns(
                                "invoice", "id", null, "code", null, null, null, false, null,
                                "1 = 1", "1 = 1", null, null));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    tabel = s3cret                              | t, line 5: unknown key tabel; did you mean table?
                    table = s3cret                              | t, line 5: table is given twice
                    s3cret                                      | t, line 5: write KEY = VALUE
                    when =                                      | t, line 5: when has no value
                    database-password = s3cret                  | t, line 5: this file must not contain a password
                    database = jdbc:mysql://h/d?password=s3cret | t, line 5: this file must not contain a password
                    database = jdbc:mysql://u:s3cret@h/d        | t, line 5: this file must not contain a password
                    database = jdbc:oracle:thin:u/s3cret@h      | t, line 5: this file must not contain a password
                    driver-jar = a.jar                          | t, line 5: only the command line may name a driver
                    default-today = yes                         | t: bad value for default-today
                    default-today = true                        | t: default-today requires date-column
                    timestamp-zone = Berlin                     | t: bad value for timestamp-zone
                    database-name = a b                         | t: bad value for database-name
                    """)
    void refusesABadLineWithoutQuotingItsValue(String line, String message) {
        assertThatThrownBy(() -> table(SHORTEST + line))
                .isInstanceOf(StartupException.class)
                .hasMessageStartingWith(message)
                .hasMessageNotContaining("s3cret");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    ""       | ``
                    /        | /
                    '/'      | /
                    ' '      | ` `
                    'it''s'  | it's
                    n\\a     | n\\a
                    """)
    void readsAPlaceholderWithOrWithoutQuotes(String written, String value) {
        assertThat(table(SHORTEST + "placeholder = " + written).columns().placeholder())
                .isEqualTo(value);
    }

    @Test
    void namesAMissingKey() {
        assertThatThrownBy(() -> table(SHORTEST.replace("number-column", "#")))
                .hasMessage("t: the table's description is incomplete; add number-column");
    }

    @Test
    void refusesALargeFile(@TempDir Path directory) throws IOException {
        Path file = Files.writeString(directory.resolve("t"), "#".repeat(2 * TableFile.CHARS_MAX));
        assertThatThrownBy(() -> TableFile.read(file)).hasMessageContaining("has more than 65536");
    }

    private static InvoiceTable table(String text) {
        return TableFile.parse(text, Path.of("t")).table("public", LOGIN);
    }

    @Test
    void refusesAPasswordWithASlashButNoUserWithAnAtSign() {
        Path file = Path.of("a.table");
        assertThatThrownBy(
                        () ->
                                TableFile.parse(
                                        "database = jdbc:postgresql://shop:made/up7@db/shop", file))
                .hasMessageContaining("must not contain a password")
                .hasMessageNotContaining("up7");
        assertThat(
                        TableFile.parse("database = jdbc:postgresql://db:5432/shop?user=a@b", file)
                                .values())
                .hasSize(1);
    }

    @Test
    void ignoresNoBreakSpacesAroundKeysAndValues() {
        assertThat(TableFile.parse("table\u00a0=\u00a0invoice\u00a0", Path.of("a.table")).values())
                .containsEntry(TableKey.TABLE, "invoice");
    }

    /** A slash ends a line. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    database = "jdbc:h2:a"                    | jdbc:h2:a
                    database = jdbc:h2:a;\\/  MODE=x           | jdbc:h2:a;MODE=x
                    database-user = 'anna'  # may only read   | anna
                    database-password-file = key #1.txt       | key #1.txt
                    sequence = 'public.invoices'              | public.invoices
                    sequence = "Invoices" # as Prisma has it  | "Invoices"
                    table = invoice -- the live one           | invoice
                    date-column = 'issued_on'                 | issued_on
                    series-column = 'acme'                     | 'acme'
                    placeholder = '#' # none yet              | '#'
                    placeholder = \\                           | \\
                    when = "status = 'final'"                 | status = 'final'
                    when = "is final"                         | "is final"
                    when = "Is In Book"                       | "Is In Book"
                    when = "Paid And Sent"                    | "Paid And Sent"
                    when = "NOT (draft)"                      | NOT (draft)
                    when = "paid_at NOT NULL"                 | paid_at NOT NULL
                    when = "state LIKE final"                 | state LIKE final
                    when = "is_paid And is_sent"              | is_paid And is_sent
                    when = "paid AND sent"                    | paid AND sent
                    when = "paid IS NOT NULL"                 | paid IS NOT NULL
                    number-column = [Invoice #] # the text    | [Invoice #]
                    sequence = "public.invoices"              | public.invoices
                    when = 'a' = kind AND state = 'b'         | 'a' = kind AND state = 'b'
                    when = paid IS NOT NULL # final rows only | paid IS NOT NULL
                    when = flags # 4 = 0                      | flags # 4 = 0
                    when = note = ' # no comment'             | note = ' # no comment'
                    when = a = 1 -- first/  AND b = 2         | a = 1 AND b = 2
                    when = a = 1 AND/b = 2                    | a = 1 AND b = 2
                    when = a = 1 \\/ AND b = 2                 | a = 1 AND b = 2
                    when =/  a IS NULL                        | a IS NULL
                    order-by = created_at,/  id               | created_at, id
                    """)
    void readsCommentsQuotesAndContinuedLinesWhereTheyAreUnambiguous(String lines, String value) {
        assertThat(TableFile.parse(lines.replace('/', '\n'), Path.of("t")).values().values())
                .containsExactly(value);
    }

    @Test
    void namesTheCauseIfALineMayContinueTheOneBefore() {
        assertThatThrownBy(() -> table(SHORTEST + "when = a IS NULL\n  kind = 1"))
                .hasMessageContainingAll("line 6: unknown key kind", "end it with a backslash");
        assertThatThrownBy(() -> table("when = a \\\n" + SHORTEST))
                .hasMessageContainingAll("line 2", "remove the backslash");
    }

    @Test
    void keepsTheFinalBackslashOfAValueThatIsNoSql() {
        assertThat(table("database-user = shop\\\n" + SHORTEST).database().user())
                .isEqualTo("shop\\");
    }

    @Test
    void joinsAsManyContinuedLinesAsAFileCanHave() {
        String text = SHORTEST + "order-by = a,\n" + "a,\n".repeat(20_000) + "a";
        assertThat(table(text).columns().orderBy()).isEqualTo("a, ".repeat(20_001) + "a");
    }
}
