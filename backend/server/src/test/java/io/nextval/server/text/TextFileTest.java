package io.nextval.server.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.Reader;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.zip.GZIPOutputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/** Text files in the encodings that editors and Windows write. */
@Timeout(60)
final class TextFileTest {
    private static final String TEXT = "a = \u00e9\u20ac\ud83d\udc00\nb";

    @TempDir private Path directory = Path.of("");

    @ParameterizedTest
    @CsvSource({"UTF-8, ''", "UTF-8, \uFEFF", "UTF-16LE, \uFEFF", "UTF-16BE, \uFEFF"})
    void readsUtf8AndByteOrderMarks(String encoding, String mark) throws IOException {
        String text = TEXT.repeat(20_000);
        Path file =
                Files.write(
                        directory.resolve("a"), (mark + text).getBytes(Charset.forName(encoding)));
        try (BufferedReader reader = TextFile.open(file)) {
            StringBuilder read = new StringBuilder();
            for (int c = reader.read(); c >= 0; c = reader.read()) {
                read.append((char) c);
            }
            assertThat(read.toString()).isEqualTo(text);
        }
        assertThat(TextFile.firstLine(file)).isEqualTo(TEXT.lines().findFirst().orElse(""));
    }

    @Test
    void namesTheEncodingThatItCanNotRead() throws IOException {
        Path file =
                Files.write(
                        directory.resolve("latin"),
                        "a\r\nb\r\n\u00e9".getBytes(StandardCharsets.ISO_8859_1));
        assertThatThrownBy(() -> read(TextFile.open(file)))
                .isInstanceOf(UnreadableTextException.class)
                .hasMessage(
                        file
                                + ", line 3, has bytes that are not valid in the expected"
                                + " encoding; save the text as UTF-8");
        assertThatThrownBy(() -> read(TextFile.open(file, null)))
                .hasMessageEndingWith("or specify its encoding, such as --encoding windows-1252");
        assertThat(read(TextFile.open(file, Charset.forName("windows-1252")))).endsWith("\u00e9");
    }

    @Test
    void aByteOrderMarkOverridesTheOption() throws IOException {
        Path file = Files.writeString(directory.resolve("a"), TEXT, StandardCharsets.UTF_16);
        assertThat(read(TextFile.open(file, StandardCharsets.ISO_8859_1))).isEqualTo(TEXT);
    }

    @ParameterizedTest
    @CsvSource({"UTF-16LE, ''", "UTF-16BE, ''", "UTF-32LE, \uFEFF", "UTF-32BE, \uFEFF"})
    void refusesOtherWideEncodings(String encoding, String mark) throws IOException {
        byte[] bytes = (mark + TEXT).getBytes(Charset.forName(encoding));
        assertRefused("a", bytes, "UTF-16 without a byte-order mark, or UTF-32, save it as UTF-8");
    }

    @Test
    void refusesArchivesAndGzipUnderAnotherName() throws IOException {
        ByteArrayOutputStream zip = new ByteArrayOutputStream();
        try (ZipOutputStream out = new ZipOutputStream(zip)) {
            out.putNextEntry(new ZipEntry("a.csv"));
        }
        assertRefused("a.csv", zip.toByteArray(), "zip file or compressed, extract it");
        assertRefused("a.csv", gzip(new byte[] {'a'}), "only a file whose name ends in .gz");
        assertRefused("a.gz", new byte[] {'a', 'b'}, "remove .gz from its name");
    }

    @Test
    void marksInvalidBytesAndKeepsTheirNeighbours() throws IOException {
        byte[] bytes = {'a', (byte) 0xFF, (byte) 0xE9, '\'', (byte) 0xC3};
        String text = read(TextFile.withBytes(new ByteArrayInputStream(bytes), null));

        assertThat(text.replace(TextFile.UNDECODABLE, '?')).isEqualTo("a??'?");
        assertThat(TextFile.hasUndecodable(text)).isTrue();
        assertThat(TextFile.hasUndecodable(TEXT)).isFalse();
    }

    @Test
    void returnsALineAsSoonAsItArrives() throws IOException {
        assertThat(TextFile.buffered(waitingAfter("select 1;\n"), "x").readLine())
                .isEqualTo("select 1;");
        assertThat(TextFile.typed(waitingAfter("n\n"), "x").readLine()).isEqualTo("n");
    }

    @Test
    void readsNoInputBeforeItsCallerDoes() throws IOException {
        TextFile.buffered(waitingAfter(""), "x").close();
    }

    /** A stream that fails where a pipe would wait. */
    private static InputStream waitingAfter(String text) {
        return new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)) {
            @Override
            public synchronized int read() {
                assertThat(available()).as("it would wait here").isPositive();
                return super.read();
            }

            @Override
            public synchronized int read(byte[] target, int from, int length) {
                assertThat(available()).as("it would wait here").isPositive();
                return super.read(target, from, length);
            }
        };
    }

    private static byte[] gzip(byte[] bytes) throws IOException {
        ByteArrayOutputStream compressed = new ByteArrayOutputStream();
        try (OutputStream out = new GZIPOutputStream(compressed)) {
            out.write(bytes);
        }
        return compressed.toByteArray();
    }

    /** Some tools compress in parts, and join the results. */
    @Test
    void decompressesAFileBeforeItReadsTheByteOrderMark() throws IOException {
        ByteArrayOutputStream parts = new ByteArrayOutputStream();
        parts.write(gzip(("\uFEFF" + TEXT).getBytes(StandardCharsets.UTF_16LE)));
        parts.write(gzip(TEXT.repeat(20_000).getBytes(StandardCharsets.UTF_16LE)));
        Path file = Files.write(directory.resolve("a.gz"), parts.toByteArray());

        assertThat(read(TextFile.open(file))).isEqualTo(TEXT.repeat(20_001));
    }

    @Test
    void returnsNothingOfATruncatedOrDamagedGzipFile() throws IOException {
        byte[] intact = gzip(TEXT.repeat(20_000).getBytes(StandardCharsets.UTF_8));
        for (int length : new int[] {2, 9, intact.length / 2, intact.length - 1}) {
            assertRefused("a.gz", Arrays.copyOf(intact, length), "is a truncated gzip file");
        }
        for (int at : new int[] {2, intact.length - 6, intact.length - 1}) {
            byte[] damaged = intact.clone();
            damaged[at] ^= 1;
            assertRefused("a.gz", damaged, "is a damaged gzip file");
        }
    }

    private void assertRefused(String name, byte[] bytes, String cause) throws IOException {
        Path file = Files.write(directory.resolve(name), bytes);
        assertThatThrownBy(() -> TextFile.firstLine(file))
                .isInstanceOf(UnreadableTextException.class)
                .hasMessageStartingWith(file + " ")
                .hasMessageContaining(cause);
    }

    private static String read(Reader reader) throws IOException {
        try (reader) {
            StringBuilder text = new StringBuilder();
            char[] some = new char[3];
            for (int count = reader.read(some); count >= 0; count = reader.read(some)) {
                text.append(some, 0, count);
            }
            return text.toString();
        }
    }

    @Test
    void refusesAHugeLineAndEndlessGzip() throws IOException {
        Path line = Files.writeString(directory.resolve("line"), "a".repeat(5_000_000));
        assertThatThrownBy(() -> TextFile.firstLine(line))
                .hasMessageContaining("has a line of more than");
        assertThat(read(TextFile.open(line))).as("CSV has its own limits").hasSize(5_000_000);

        Path packed = directory.resolve("packed.gz");
        try (GZIPOutputStream out = new GZIPOutputStream(Files.newOutputStream(packed))) {
            out.write("a\n".repeat(1 << 22).getBytes(StandardCharsets.UTF_8));
        }
        byte[] member = Files.readAllBytes(packed);
        for (int i = 0; i < 40; i++) {
            Files.write(packed, member, StandardOpenOption.APPEND);
        }
        assertThatThrownBy(() -> TextFile.firstLine(packed))
                .hasMessageContaining("expands to more than 200 times");
    }

    @Test
    void aLineEndingOfTwoCharactersIsReadWithItsLine() throws IOException {
        try (BufferedReader reader =
                TextFile.open(Files.writeString(directory.resolve("a"), "a\r\n\r\nb\rc"))) {
            assertThat(reader.lines()).containsExactly("a", "", "b", "c");
        }
    }
}
