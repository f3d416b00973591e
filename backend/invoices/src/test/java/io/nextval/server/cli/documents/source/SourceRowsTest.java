package io.nextval.server.cli.documents.source;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import io.nextval.server.cli.documents.KnownNames;
import io.nextval.server.cli.documents.NumberedDocument;
import io.nextval.server.cli.documents.Purpose;
import io.nextval.server.cli.documents.cells.BadCell;
import io.nextval.server.cli.documents.cells.ExportStates;
import io.nextval.server.config.StartupException;
import io.nextval.sql.Parser;
import io.nextval.sql.model.Days;
import io.nextval.sql.model.SequenceDefinition;
import io.nextval.sql.statement.CreateSequence;
import io.nextval.testkit.Seed;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.stream.Stream;

@Timeout(60)
final class SourceRowsTest {
    private static List<String> read(String csv, String... knownKeys) throws IOException {
        return documents(csv, "", knownKeys).stream()
                .map(row -> row.key() + "=" + row.number())
                .toList();
    }

    private static List<NumberedDocument> documents(String csv, String options, String... knownKeys)
            throws IOException {
        List<NumberedDocument> documents = new ArrayList<>();
        SequenceDefinition definition =
                assertDoesNotThrow(
                        () ->
                                ((CreateSequence)
                                                Parser.parseStored("CREATE SEQUENCE s " + options))
                                        .options()
                                        .resolve());
        try (SourceRows table =
                new SourceRows(
                        "f.csv", DocumentColumns.USUAL, definition, Purpose.RECONCILE, () -> {})) {
            new CsvExport(table).read(new BufferedReader(new StringReader(csv)));
            KnownNames known = new KnownNames();
            Stream.of(knownKeys).forEach(key -> known.add("", key));
            table.resolve(0, known, documents::add);
        }
        return documents;
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "a b,1001\nc,1002",
                "Report,\na b,1001\nc,1002",
                "number,key,sum\n1001,a b,1\n1002,c,2\nTotal EUR,,3\nSumme netto (€),,3\n",
                "name,key,number,currency\nA,a b,1001,EUR\nB,c,1002,EUR\nTotal,,2003,EUR\n",
                "Invoices, all\nMarch 1, 2026\n\nkey;number;sum\na b;1001;1,5\nc;1002;2,5\nTotal;;4,0\n\nPrinted by Ann\n",
                "name,key,number\nTotal,a b,1001\nB,c,1002\nTotal,,2003\n",
                "name,key,number\nA,a b,1001\nname,key,number\nB,c,1002\n,,2003\n",
                " key | number\n-----+-------\n a b |   1001\n c   |   1002\n(2 rows)\n",
                "key,number\na b     ,1001\nc       ,1002\n",
                "key,number\r\na b,1001\r\nc,1002\r\n\r\n",
                "Number;Key;Note\r1001;a b;x,y\r1002;c;\r;;\r",
                "sep=;\n\"a b\";\"1.001\"\nc;1.002,00\n",
                "\"key\"\t\"number\"\na b\t1,001\nc\t1002.0\n",
                "=\"a b\",\"1,001\"\nwithout a number,\nc, 1002 \n",
                "number, key\n1001, a b\n1002, c\n",
                "\"number\", \"key\"\n1001, \"a b\"\n\"1002\", c\n",
                " key | number\n a b |   1001\n c   |   1002\n",
                "key|number|\na b|1\u00a0001|\nc|1'002|\n"
            })
    void readsWhatDatabasesAndSpreadsheetsSave(String csv) throws IOException {
        assertThat(read(csv)).containsExactly("a b=1001", "c=1002");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '#',
            value = {
                "a,1~b,1.23457E+11 # :2: a spreadsheet has rounded the number",
                "1.23457E+11,1 # :1: a spreadsheet has rounded the key",
                "a;1~b;2,5 # :2: \"2,5\" is not a 64-bit integer",
                "a;1.000 # :1: the number may have a thousands separator",
                "a,1~b,c,2 # :2: the row has 3 cells",
                "number, key~2, \"b, c\" # remove the space before the opening quote",
                "a,1~b,2~Total,3 # :3: \"Total\" looks like a row of totals",
                "a,1~key,number~b,2 # :1: the row is above the table",
                "key,number,Number~a,1,2 # several columns are named number",
                "key,number~a,1~b # export the file again if it is truncated",
                "name,key,number~A,a,1001~B,b,1002~Total,,1003 # may be a document's",
                "a,1~,2 # :2: the key is empty",
                "a,1~\"b,2 # :2: a quoted cell is not closed",
                "a,9223372036854775808 # :1:",
                "id,invoice,total~a,1,2 # --key-column",
                "key,number # has no row",
                "~ # has no row"
            })
    void refusesWhatItCouldMisread(String csv, String message) {
        assertThatThrownBy(() -> read(csv.replace('~', '\n')))
                .isInstanceOf(StartupException.class)
                .hasMessageContaining(message);
    }

    private static List<String> dates(String cells) throws IOException {
        StringBuilder csv = new StringBuilder("key;number;date\n");
        for (String cell : cells.split("~", -1)) {
            csv.append("k;1;").append(cell).append('\n');
        }
        return documents(csv.toString(), "PER YEAR TIME ZONE 'Europe/Berlin'").stream()
                .map(pair -> Days.text(pair.day()))
                .toList();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "2026-03-30",
                "2026-3-30 +02",
                "2026/03/30",
                "2026.3.30",
                "20260330",
                "2026年3月30日",
                "30.03.2026",
                "30. 3. 2026",
                "30/3/2026",
                "03/30/2026",
                "30-03-2026",
                "30-MAR-2026",
                "30MAR2026",
                "30th March 2026",
                "Monday, March 30, 2026",
                "Mar. 30 2026",
                "2026-Mar-30",
                "30. März 2026",
                "30 de marzo de 2026",
                "2026-03-30 00:00:00",
                "2026-03-30 23:59:59.123",
                "3/30/2026 4:05 PM",
                "2026-03-29T22:30:00Z",
                "2026-03-31 01:00:00+09",
                "2026-03-30T00:00:00.000Z",
                "3/30/2026 12:00:00\u202fAM",
                " 30.03.2026 0:00 "
            })
    void readsADateThatCanMeanOnlyOneDay(String cell) throws IOException {
        assertThat(dates(cell)).containsExactly("2026-03-30");
    }

    @Test
    void takesTheOrderOfDayAndMonthFromOtherRows() throws IOException {
        assertThat(dates("01/02/2026~30/03/2026")).containsExactly("2026-02-01", "2026-03-30");
        assertThat(dates("01/02/2026~03/30/2026")).containsExactly("2026-01-02", "2026-03-30");
        assertThat(dates("04/04/2026")).containsExactly("2026-04-04");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '#',
            value = {
                "01/02/2026 # it may mean 2026-02-01 or 2026-01-02",
                "01/02/2026~30/03/2026~03/30/2026 # it may mean",
                "01/02/2026~30.03.2026 # it may mean",
                "30-MAR-26 # a year of four digits",
                "2026-12-31 25:30:00 # as in 2026-03-31",
                "2026/02/30 # a day of the calendar",
                "30032026 # as in 2026-03-31",
                "46111 # as in 2026-03-31"
            })
    void refusesADateThatItCouldMisread(String cells, String message) {
        assertThatThrownBy(() -> dates(cells)).hasMessageContainingAll("f.csv:2: ", message);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '#',
            value = {
                "3/17/26 # 2026-03-17",
                "3/17/26 14:05 # 2026-03-17",
                "10/11/26~3/17/26 # 2026-10-11~2026-03-17",
                "10.11.26~1.12.26~31.12.99 # 2026-11-10~2026-12-01~1999-12-31",
                "26-11-10~26-12-1 # 2026-11-10~2026-12-01",
                "4-Mar-26~30-Mar-26 # 2026-03-04~2026-03-30"
            })
    void readsAYearOfTwoDigitsIfTheRowsShowTheOrder(String cells, String days) throws IOException {
        assertThat(dates(cells)).containsExactly(days.split("~", -1));
    }

    @ParameterizedTest
    @ValueSource(strings = {"3/4/26", "17.03.26", "10/11/26~3/17/26~17/3/26", "3/4/26~3.17.26"})
    void refusesAYearOfTwoDigitsIfTheOrderIsInDoubt(String cells) {
        assertThatThrownBy(() -> dates(cells)).hasMessageContainingAll("f.csv:2: ", "it may mean");
    }

    @Test
    void findsTheDatesUnderTheirHeaderInWords() throws IOException {
        assertThat(documents("key,number,On Date\na,1,2026-03-30\n", "PER YEAR"))
                .map(row -> Days.text(row.day()))
                .containsExactly("2026-03-30");
    }

    @Test
    void theCodesShowWhereTheYearIs() throws IOException {
        String format = "PER YEAR FORMAT 'A-{YYYY}-{N}'";
        String csv = "key,code,date\na,A-2026-1,17.03.26\nb,A-2026-2,01.04.26\n";

        assertThat(documents(csv, format))
                .map(row -> Days.text(row.day()))
                .containsExactly("2026-03-17", "2026-04-01");
        assertThatThrownBy(() -> documents(csv + "c,A-2018-1,18.03.26\n", format))
                .hasMessageContaining("it may mean 2017-03-26 or 2026-03-17");
    }

    @ParameterizedTest
    @ValueSource(strings = {"NULL", "null", "\\N"})
    void aDraftMayHaveNullForItsNumber(String none) throws IOException {
        assertThat(read("key,number\na,1\nb,%1$s\nNULL,%1$s\nnull,2\n".formatted(none)))
                .containsExactly("a=1", "null=2");
        assertThatThrownBy(() -> read("key,number\nNULL,1\n"))
                .hasMessageContaining("the key is empty");
    }

    @Test
    void theKnownKeysDecideAboutPaddingAndCapitals() throws IOException {
        String upper = "A0EEBC99-9C0B-4EF8-BB6D-6BB9BD380A11";
        String lower = upper.toLowerCase(Locale.ROOT);
        String csv = "key,number\na ,1\nb ,2\n" + upper + ",3\n";

        assertThat(read(csv, "a")).containsExactly("a=1", "b=2", lower + "=3");
        assertThat(read(csv, "a ")).containsExactly("a =1", "b =2", upper + "=3");
        assertThatThrownBy(() -> read(csv, "a ", "b"))
                .hasMessageContainingAll("f.csv:4: ", "--verbatim");
    }

    @Test
    void findsAColumnWhoseHeaderHasANoBreakSpace() throws BadCell {
        List<String> names = List.of("Amount", "Customer", "Invoice\u00a0No");
        DocumentColumns given =
                new DocumentColumns(
                        null,
                        "invoice no",
                        null,
                        null,
                        null,
                        null,
                        null,
                        ExportStates.USUAL,
                        false,
                        false);

        assertThat(Header.isHeader(names, given)).isTrue();
        assertThat(new Header(names, given, Purpose.AUDIT, true).number).isEqualTo(2);
    }

    @Test
    void namesTheCauseForACellThatIsTooLong() {
        assertThatThrownBy(() -> documents("key,number,note\na,1," + "x".repeat(17_000_000), ""))
                .hasMessageContaining("a cell is longer than");
        assertThatThrownBy(() -> documents("key,code\na," + "1".repeat(5_000), "FORMAT 'A{N}'"))
                .hasMessageContaining("f.csv:2: the number or code has more than");
    }

    @Test
    void anyTextIsReadOrRefusedWithItsName() throws IOException {
        Random random = new Random(Seed.next("DocumentTableTest"));
        List<String> parts =
                List.of(
                        "a", "1", "000", ",", ";", "\t", "\"", "\n", "\r", "=", ".", " ", "key",
                        "number", "sep=", "E+1", "Total", "code", "|", "$", "\\", "---");
        int accepted = 0;
        for (int i = 0; i < 5000; i++) {
            StringBuilder csv = new StringBuilder(random.nextBoolean() ? "a,1\n" : "");
            random.ints(random.nextInt(10), 0, parts.size()).forEach(n -> csv.append(parts.get(n)));
            try {
                assertThat(read(csv.toString())).isNotEmpty();
                accepted++;
            } catch (StartupException e) {
                assertThat(e).as(csv.toString()).hasMessageStartingWith("f.csv");
            }
        }
        assertThat(accepted).isPositive();
    }

    @Test
    void aTimestampHasItsDayInTheGivenZoneUnlessTheSequenceHasOne() throws Exception {
        List<String> days = new ArrayList<>();
        for (String options : List.of("PER YEAR", "PER YEAR TIME ZONE 'UTC'")) {
            SequenceDefinition definition =
                    ((CreateSequence) Parser.parseStored("CREATE SEQUENCE s " + options))
                            .options()
                            .resolve();
            try (SourceRows table =
                    new SourceRows(
                            "f.csv",
                            DocumentColumns.USUAL.inZone("Europe/Berlin"),
                            definition,
                            Purpose.AUDIT,
                            () -> {})) {
                new CsvExport(table)
                        .read(
                                new BufferedReader(
                                        new StringReader(
                                                "number,on_date\n1,2025-12-31 23:30:00+00\n")));
                table.resolve(0, new KnownNames(), row -> days.add(Days.text(row.day())));
            }
        }
        assertThat(days).containsExactly("2026-01-01", "2025-12-31");
    }

    @Test
    void refusesHugeRowsAndNumbersWithTheirCause() {
        assertThatThrownBy(() -> read("a,1\nb" + ",2".repeat(20_000)))
                .hasMessageContaining("more than 16,384 cells");
        assertThatThrownBy(() -> read("key;number\na;1" + ",111".repeat(50_000)))
                .isInstanceOf(StartupException.class);
    }
}
