package io.nextval.server.cli.documents.merge;

import de.siegmar.fastcsv.writer.CsvWriter;

import io.nextval.server.cli.documents.NumberedDocument;
import io.nextval.server.cli.files.PrivateFile;
import io.nextval.server.cli.spill.Codec;
import io.nextval.server.cli.spill.SpillFile;
import io.nextval.server.text.CsvText;
import io.nextval.sql.model.Days;
import io.nextval.sql.model.QualifiedName;

import java.io.Closeable;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Locale;
import java.util.zip.CRC32;

/**
 * A CSV file of the documents whose numbers are settled without a call to the listener. Its name
 * has a checksum of its rows. So a repeated command writes the same file, and never replaces
 * another list. One thread.
 */
final class UnannouncedFile implements Closeable {
    private static final int NAME_CHARS_MAX = 64;

    private final QualifiedName sequence;
    private final SpillFile<List<String>> rows = new SpillFile<>(Codec.ROW);
    private final CRC32 checksum = new CRC32();

    UnannouncedFile(QualifiedName sequence) {
        this.sequence = sequence;
    }

    void add(NumberedDocument document, String cause) {
        List<String> row =
                List.of(
                        CsvText.inert(document.series()),
                        document.statedDay() == Days.NONE ? "" : Days.text(document.statedDay()),
                        Long.toString(document.number()),
                        CsvText.inert(document.code()),
                        CsvText.inert(document.id()),
                        CsvText.inert(document.where()),
                        CsvText.inert(cause));
        rows.add(row);
        checksum.update(row.toString().getBytes(StandardCharsets.UTF_8));
    }

    long count() {
        return rows.size();
    }

    /** Writes it to the working directory, or to the temporary one if that is not writable. */
    Path write() throws IOException {
        String plain = sequence.name().replaceAll("[^\\w-]", "_");
        String name =
                String.format(
                        Locale.ROOT,
                        "unannounced-%s-%08x.csv",
                        plain.substring(0, Math.min(plain.length(), NAME_CHARS_MAX)),
                        checksum.getValue());
        Path file =
                PrivateFile.problem(Path.of(name)).isEmpty()
                        ? Path.of(name).toAbsolutePath()
                        : Path.of(System.getProperty("java.io.tmpdir"), name);
        try {
            PrivateFile.write(
                    file,
                    out -> {
                        try (CsvWriter csv = CsvWriter.builder().build(out)) {
                            csv.writeRecord(
                                    "series", "on_date", "number", "code", "id", "row", "cause");
                            rows.forEach(csv::writeRecord);
                        }
                    });
        } catch (SQLException | IOException e) {
            throw new IOException("cannot write " + file + ": " + e.getMessage(), e);
        }
        return file;
    }

    @Override
    public void close() {
        rows.close();
    }
}
