package io.nextval.server.cli.reconcile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nextval.server.config.StartupException;
import io.nextval.testkit.Seed;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.StringReader;
import java.util.List;
import java.util.Random;

@Timeout(60)
final class PairFileTest {
    private static List<String> read(String csv) throws IOException {
        return new PairFile("f.csv", null, null)
                .read(new BufferedReader(new StringReader(csv))).stream()
                        .map(pair -> pair.key() + "=" + pair.number())
                        .toList();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "a b,1001\nc,1002",
                "key,number\r\na b,1001\r\nc,1002\r\n\r\n",
                "Number;Key;Note\r1001;a b;x,y\r1002;c;\r;;\r",
                "sep=;\n\"a b\";\"1.001\"\nc;1.002,00\n",
                "\"key\"\t\"number\"\na b\t1,001\nc\t1002.0\n",
                "=\"a b\",\"1,001\"\nwithout a number,\nc, 1002 \n",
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
                "a,1~b,2~Total,3 # :3: \"Total\" looks like a row of totals",
                "Report,~a,1 # :1: the first row has one cell",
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

    @Test
    void anyTextIsReadOrRefusedWithItsName() throws IOException {
        Random random = new Random(Seed.next("PairFileTest"));
        List<String> parts =
                List.of(
                        "a", "1", "000", ",", ";", "\t", "\"", "\n", "\r", "=", ".", " ", "key",
                        "number", "sep=", "E+1");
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
}
