package io.nextval.server.cli.options;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nextval.server.cli.connect.SourceDatabase;
import io.nextval.server.cli.tables.InvoiceTable;
import io.nextval.sql.model.QualifiedName;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import picocli.CommandLine;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

@Timeout(30)
final class TableOptionsTest {
    private static final String DATABASE = "--database=jdbc:postgresql://db/shop";
    private static final QualifiedName INVOICES = new QualifiedName("public", "invoices");

    @Test
    void optionsAndAFileDescribeTheSameTable(@TempDir Path directory) throws IOException {
        String file = "--table-file=" + file(directory);
        assertThat(tables(null, file))
                .hasSize(1)
                .isEqualTo(tables(null, DATABASE, "--table=invoices=invoice", "--when=a = 1"))
                .isEqualTo(tables(INVOICES, DATABASE, "--table=invoice", "--when=a = 1"));
        assertThat(tables(null, file, DATABASE, "--table=invoices=refund")).hasSize(2);
        assertThat(tables(null)).isEmpty();
    }

    @Test
    void refusesOptionsThatWouldBeIgnoredOrContradictEachOther(@TempDir Path directory)
            throws IOException {
        String file = "--table-file=" + file(directory);
        assertThatThrownBy(() -> tables(null, file, "--when=a = 2"))
                .hasMessageStartingWith("--when applies only to --table");
        assertThatThrownBy(() -> tables(null, file, file)).hasMessageContaining("described twice");
        assertThatThrownBy(() -> tables(new QualifiedName("public", "refunds"), file))
                .hasMessageContaining("but the command is for");
        assertThatThrownBy(() -> tables(null, DATABASE, "--table=invoice"))
                .hasMessageContaining("--table SEQUENCE=TABLE");
        assertThatThrownBy(() -> tables(INVOICES, "--table=invoice"))
                .hasMessageEndingWith("add --database");
    }

    private static Path file(Path directory) throws IOException {
        return Files.writeString(
                directory.resolve("invoice.table"),
                """
                database = jdbc:postgresql://db/shop
                sequence = invoices
                table = invoice
                number-column = code
                when = a = 1
                """);
    }

    private static List<InvoiceTable> tables(@Nullable QualifiedName only, String... arguments) {
        return CommandLine.populateCommand(new TableOptions(), arguments)
                .tables(
                        only,
                        "public",
                        sequence -> new TableOptions.Columns(null, "code", null, null),
                        (url, user, file) -> new SourceDatabase(url, user, null, List.of()));
    }
}
