package io.nextval.server.cli.importing;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.math.BigInteger;
import java.util.List;

@Timeout(30)
final class ReportCsvTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {"CSV | '=cmd,'+x,-5,,-6,created", "RAW_CSV | =cmd,+x,-5,,-6,created"})
    void guardsNamesAgainstFormulasUnlessItIsRaw(Report.Format format, String line) {
        Outcome outcome =
                new Outcome(
                        "=cmd",
                        "+x",
                        BigInteger.valueOf(-5),
                        null,
                        BigInteger.valueOf(-6),
                        Outcome.Kind.CREATED,
                        null,
                        "");
        StringWriter out = new StringWriter();
        new Report(new PrintWriter(out)).print(List.of(outcome), format);
        assertThat(out.toString().lines()).element(1).isEqualTo(line);
    }
}
