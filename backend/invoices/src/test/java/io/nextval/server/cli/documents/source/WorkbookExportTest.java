package io.nextval.server.cli.documents.source;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.nextval.server.cli.documents.KnownNames;
import io.nextval.server.cli.documents.Purpose;
import io.nextval.server.config.StartupException;
import io.nextval.sql.Parser;
import io.nextval.sql.model.Days;
import io.nextval.sql.model.SequenceDefinition;
import io.nextval.sql.statement.CreateSequence;
import io.nextval.testkit.Seed;

import org.apache.poi.poifs.filesystem.POIFSFileSystem;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.BufferedWriter;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;

/** Reads workbooks that openpyxl and XlsxWriter have written; see write.py beside them. */
@Timeout(120)
final class WorkbookExportTest {
    private static final Path SAMPLES =
            Path.of(System.getProperty("basedir", "."), "src/test/resources/workbooks");
    private static final String CODES = "PER YEAR FORMAT 'INV-{YYYY}-{N:4}'";
    private static final String FIRST = "a 1 2026-03-04";
    private static final String SECOND = "b 2 2026-12-31";
    private static final String SHEET = "xl/worksheets/sheet1.xml";
    private static final String STRINGS = "xl/sharedStrings.xml";

    @TempDir private Path directory = Path.of("");
    private final List<String> remarks = new ArrayList<>();

    private static Path sample(String name) {
        return SAMPLES.resolve(name + ".xlsx");
    }

    private static List<String> read(
            Path file, String options, List<String> sheets, Documents.Sink to) throws Exception {
        SequenceDefinition definition =
                ((CreateSequence) Parser.parseStored("CREATE SEQUENCE s " + options))
                        .options()
                        .resolve();
        List<String> remarks = new ArrayList<>();
        for (DocumentSource source :
                SheetSelection.apply(sheets, List.of(new DocumentSource.File(file, null)))) {
            try (SourceRows table =
                    new SourceRows(
                            source.name(),
                            DocumentColumns.USUAL,
                            definition,
                            Purpose.RESTORE,
                            () -> {})) {
                source.readInto(table);
                table.resolve(0, new KnownNames(), to);
                table.remarks().forEach(remarks::add);
            }
        }
        return remarks;
    }

    private List<String> read(Path file, String options, String... sheets) throws Exception {
        List<String> documents = new ArrayList<>();
        remarks.addAll(
                read(
                        file,
                        options,
                        List.of(sheets),
                        row ->
                                documents.add(
                                        row.key()
                                                + " "
                                                + row.number()
                                                + (row.day() == Days.NONE
                                                        ? ""
                                                        : " " + Days.text(row.day())))));
        return documents;
    }

    @ParameterizedTest
    @ValueSource(strings = {"plain", "dates-1904", "dates-iso"})
    void readsDatesWhateverTheirFormat(String name) throws Exception {
        assertThat(read(sample(name), CODES)).containsExactly(FIRST, SECOND);
        assertThat(remarks).isEmpty();
    }

    @Test
    void leavesOutTitlesTotalsAndDraftsAndIgnoresOtherColumns() throws Exception {
        assertThat(read(sample("report"), CODES)).containsExactly(FIRST, SECOND);
        assertThat(String.join("\n", remarks)).contains("2 (lines 1, 7)", "1 (line 5)");
    }

    @Test
    void readsTheResultsOfFormulasRichTextAndHiddenRows() throws Exception {
        assertThat(read(sample("formulas"), CODES))
                .containsExactly("a_x0041_\r& 1 2026-03-04", SECOND);
    }

    @Test
    void takesANumberByItsValueAndAKeyOrCodeAsItIsShown() throws Exception {
        assertThat(read(sample("formatted-numbers"), ""))
                .containsExactly("a 1000", "b 1001", "c 1002");
        assertThat(read(sample("formatted-codes"), CODES))
                .containsExactly("000007 1 2026-03-04", "1234 2 2026-12-31");
    }

    @Test
    void findsTheOnlySheetWithDocumentsAndNamesTheOthers() throws Exception {
        assertThat(read(sample("notes"), CODES)).containsExactly(FIRST, SECOND);
        assertThat(remarks).singleElement().asString().endsWith("left out: \"Read me\"");
    }

    @Test
    void readsTheSelectedSheetsAndNamesTheOthers() throws Exception {
        assertThat(read(sample("months"), CODES, "march", "December"))
                .containsExactly(FIRST, SECOND);
        assertThat(remarks).singleElement().asString().endsWith("left out: \"Notes\"");
        assertThatThrownBy(() -> read(sample("months"), CODES, "April"))
                .hasMessageContainingAll(
                        "months.xlsx[April]: ", "\"March\", \"December\" (hidden)");
        assertThatThrownBy(() -> read(sample("months"), CODES, "March", "march"))
                .hasMessageContaining("twice");
        assertThatThrownBy(() -> read(SAMPLES.resolve("write.py"), CODES, "March"))
                .hasMessageContaining("--sheet applies only to");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "months | true | may have documents: \"March\", \"December\" (hidden); add --sheet",
                "continued | true | may have documents: \"March\", \"More\"; add --sheet",
                "error | true | :3: the cell B3 has the error #REF!",
                "not-calculated | true | :3: the cell B3 has a formula whose result is not stored",
                "fraction | false | :2: \"1.2340\" is not a 64-bit integer",
                "long-key | false | :2: the cell A2 has a number of more than 15 digits"
            })
    void refusesWhatItCouldMisread(String name, boolean codes, String message) {
        assertThatThrownBy(() -> read(sample(name), codes ? CODES : ""))
                .isInstanceOf(StartupException.class)
                .hasMessageContaining(message);
    }

    @Test
    void namesTheCauseAndTheRemedyForOtherFormats() throws IOException {
        assertRefused(ole("Workbook"), "such as .xls; save it as an Excel workbook");
        assertRefused(ole("EncryptedPackage"), "is encrypted; open it with its password");
        assertRefused(
                zip(Map.of("mimetype", "", "META-INF/manifest.xml", "")),
                "such as .ods; save it as");
        assertRefused(zip(Map.of("export.csv", "a,1")), "extract the export with unzip");
        Map<String, String> binary = parts("plain");
        binary.replaceAll(
                (name, text) ->
                        text.replace(
                                "openxmlformats-officedocument.spreadsheetml.sheet.main+xml",
                                "ms-excel.sheet.binary.macroEnabled.main"));
        assertRefused(zip(binary), "binary format .xlsb; save it as");
        byte[] whole = Files.readAllBytes(sample("plain"));
        assertRefused(
                Files.write(
                        directory.resolve("cut.xlsx"), Arrays.copyOf(whole, whole.length - 100)),
                "is truncated or damaged");
    }

    @Test
    void refusesATextThatWouldFillTheHeap() throws Exception {
        Map<String, String> parts = parts("formulas");
        parts.put(
                SHEET,
                "<worksheet><row><c t='inlineStr'><is><t>"
                        + "a".repeat(17 << 20)
                        + "</t></is></c></row></worksheet>");
        assertRefused(zip(parts), "a row or a text of more than 16 MiB; save only");
    }

    @Test
    void readsTheStrictForm() throws Exception {
        Map<String, String> parts = parts("formulas");
        parts.replaceAll(
                (name, text) ->
                        text.replace(
                                        "schemas.openxmlformats.org/spreadsheetml/2006",
                                        "purl.oclc.org/ooxml/spreadsheetml")
                                .replace(
                                        "schemas.openxmlformats.org/officeDocument/2006",
                                        "purl.oclc.org/ooxml/officeDocument"));

        assertThat(read(zip(parts), CODES)).hasSize(2).endsWith(SECOND);
    }

    @Test
    void aWorkbookWithADamagedPartIsReadOrRefusedWithItsName() throws Exception {
        Random random = new Random(Seed.next("WorkbookExportTest"));
        Map<String, String> intact = parts("formulas");
        List<String> names = List.copyOf(intact.keySet());
        for (int i = 0; i < 60; i++) {
            Map<String, String> parts = new LinkedHashMap<>(intact);
            parts.computeIfPresent(
                    names.get(random.nextInt(names.size())),
                    (name, text) -> {
                        int at = random.nextInt(text.length());
                        return switch (random.nextInt(8)) {
                            case 0 -> null;
                            case 1 -> text.substring(0, at);
                            default ->
                                    text.substring(0, at)
                                            + random.nextInt(10)
                                            + text.substring(at + 1);
                        };
                    });
            Path file = zip(parts);
            try {
                assertThat(read(file, CODES)).isNotEmpty();
            } catch (StartupException e) {
                assertThat(e).hasMessageStartingWith(file.toString());
            }
        }
    }

    /** The texts alone would take over 100 MB of heap. */
    @Test
    @Tag("thorough")
    @Tag("nightly")
    @Timeout(600)
    void readsAMillionDistinctCodesInASmallHeap() throws Exception {
        int count = 1_000_000;
        Path file = directory.resolve("large.xlsx");
        try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(file));
                Writer out = new BufferedWriter(new OutputStreamWriter(zip, UTF_8))) {
            zip.setLevel(Deflater.BEST_SPEED);
            for (Map.Entry<String, String> part : parts("formulas").entrySet()) {
                zip.putNextEntry(new ZipEntry(part.getKey()));
                switch (part.getKey()) {
                    case STRINGS -> writeStrings(out, count);
                    case SHEET -> writeSheet(out, count);
                    default -> out.write(part.getValue());
                }
                out.flush();
            }
        }
        Path output = directory.resolve("output");
        Process child =
                new ProcessBuilder(
                                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                                "-Xmx24m",
                                "-XX:+UseSerialGC",
                                "-cp",
                                System.getProperty("java.class.path"),
                                Sum.class.getName(),
                                file.toString())
                        .redirectErrorStream(true)
                        .redirectOutput(output.toFile())
                        .start();
        try {
            child.waitFor();
        } finally {
            child.destroyForcibly();
        }
        assertThat(output).content().contains("sum " + (count * (count + 1L) / 2));
    }

    private static void writeStrings(Writer out, int count) throws IOException {
        out.write("<sst><si><t>key</t></si><si><t>code</t></si>");
        for (int i = 1; i <= count; i++) {
            out.write("<si><t>k&amp;" + i + "</t></si><si><t>INV-" + i + "</t></si>");
        }
        out.write("</sst>");
    }

    private static void writeSheet(Writer out, int count) throws IOException {
        out.write("<worksheet><sheetData>");
        for (int i = 0; i <= count; i++) {
            out.write(
                    "<row><c t='s'><v>"
                            + (2 * i)
                            + "</v></c><c t='s'><v>"
                            + (2 * i + 1)
                            + "</v></c></row>");
        }
        out.write("</sheetData></worksheet>");
    }

    /** Prints the sum of the numbers whose key belongs to them. */
    static final class Sum {
        private Sum() {}

        public static void main(String[] args) throws Exception {
            AtomicLong sum = new AtomicLong();
            List<String> remarks =
                    read(
                            Path.of(args[0]),
                            "FORMAT 'INV-{N}'",
                            List.of(),
                            row ->
                                    sum.addAndGet(
                                            row.key().equals("k&" + row.number())
                                                    ? row.number()
                                                    : 0));
            System.out.println("sum " + sum + " " + remarks);
        }
    }

    private void assertRefused(Path file, String message) {
        assertThatThrownBy(() -> read(file, CODES))
                .isInstanceOf(StartupException.class)
                .hasMessageContainingAll(file + ": ", message);
    }

    private Path ole(String stream) throws IOException {
        Path file = directory.resolve("ole.xlsx");
        try (POIFSFileSystem ole = new POIFSFileSystem();
                OutputStream out = Files.newOutputStream(file)) {
            ole.createDocument(new ByteArrayInputStream(new byte[8]), stream);
            ole.writeFilesystem(out);
        }
        return file;
    }

    private static Map<String, String> parts(String sample) throws IOException {
        Map<String, String> parts = new LinkedHashMap<>();
        try (ZipFile zip = new ZipFile(sample(sample).toFile())) {
            for (ZipEntry entry : Collections.list(zip.entries())) {
                parts.put(
                        entry.getName(),
                        new String(zip.getInputStream(entry).readAllBytes(), UTF_8));
            }
        }
        return parts;
    }

    private Path zip(Map<String, String> parts) throws IOException {
        Path file = directory.resolve("zip.xlsx");
        try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(file))) {
            for (Map.Entry<String, String> part : parts.entrySet()) {
                zip.putNextEntry(new ZipEntry(part.getKey()));
                zip.write(part.getValue().getBytes(UTF_8));
            }
        }
        return file;
    }
}
