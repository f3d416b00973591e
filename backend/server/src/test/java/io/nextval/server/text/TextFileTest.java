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

/** Text files in the encodings that editors and Windows write. */
@Timeout(60)
final class TextFileTest {
    private static final String TEXT = "a = \u00e9\u20ac\ud83d\ude00\nb";

    @TempDir private Path directory = Path.of("");

    @ParameterizedTest
    @CsvSource({
        "UTF-8, ''",
        "UTF-8, \uFEFF",
        "UTF-16LE, ''",
        "UTF-16LE, \uFEFF",
        "UTF-16BE, ''",
        "UTF-16BE, \uFEFF",
        "UTF-32LE, \uFEFF",
        "UTF-32BE, \uFEFF"
    })
    void detectsTheEncoding(String encoding, String mark) throws IOException {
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
                                + ", line 3: the byte E9 is not valid UTF-8; if the file is in"
                                + " windows-1252 (Latin-1) or another legacy encoding, save it as"
                                + " UTF-8");
        assertThatThrownBy(() -> read(TextFile.open(file, null)))
                .hasMessageEndingWith("save it as UTF-8, or specify --encoding windows-1252");
        assertThat(read(TextFile.open(file, Charset.forName("windows-1252")))).endsWith("\u00e9");
    }

    @Test
    void preservesInvalidBytes() throws IOException {
        byte[] bytes = {'a', (byte) 0xFF, (byte) 0xE9, 'b', (byte) 0xC3};
        assertThat(read(TextFile.withBytes(new ByteArrayInputStream(bytes), "x", null)))
                .isEqualTo("a\uDCFF\uDCE9b\uDCC3");
    }

    @Test
    void returnsALineAsSoonAsItArrives() throws IOException {
        InputStream typed =
                new InputStream() {
                    private final byte[] line = "select 1;\n".getBytes(StandardCharsets.UTF_8);
                    private int at;

                    @Override
                    public int read() {
                        throw new IllegalStateException("it would wait here");
                    }

                    @Override
                    public int read(byte[] target, int from, int length) {
                        assertThat(at).as("it would wait here").isLessThan(line.length);
                        System.arraycopy(line, 0, target, from, line.length);
                        at = line.length;
                        return at;
                    }
                };
        assertThat(TextFile.buffered(typed, "x").readLine()).isEqualTo("select 1;");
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
    void decompressesFilesAndStreamsBeforeItDetectsTheirEncoding() throws IOException {
        ByteArrayOutputStream parts = new ByteArrayOutputStream();
        parts.write(gzip(TEXT.getBytes(StandardCharsets.UTF_16LE)));
        parts.write(gzip(TEXT.repeat(20_000).getBytes(StandardCharsets.UTF_16LE)));
        Path file = Files.write(directory.resolve("a"), parts.toByteArray());

        assertThat(read(TextFile.open(file))).isEqualTo(TEXT.repeat(20_001));
        assertThat(read(TextFile.buffered(Files.newInputStream(file), "x")))
                .isEqualTo(TEXT.repeat(20_001));
    }

    @Test
    void returnsNothingOfATruncatedOrDamagedGzipFile() throws IOException {
        byte[] intact = gzip(TEXT.repeat(20_000).getBytes(StandardCharsets.UTF_8));
        for (int length : new int[] {2, 9, intact.length / 2, intact.length - 1}) {
            assertRefused(Arrays.copyOf(intact, length), "is a truncated gzip file");
        }
        for (int at : new int[] {2, intact.length - 6, intact.length - 1}) {
            byte[] damaged = intact.clone();
            damaged[at] ^= 1;
            assertRefused(damaged, "is a damaged gzip file");
        }
    }

    private void assertRefused(byte[] bytes, String cause) throws IOException {
        Path file = Files.write(directory.resolve("refused"), bytes);
        assertThatThrownBy(() -> TextFile.firstLine(file))
                .isInstanceOf(UnreadableTextException.class)
                .hasMessageContaining(file + " " + cause);
        assertThatThrownBy(() -> TextFile.buffered(new ByteArrayInputStream(bytes), "x").read())
                .isInstanceOf(UnreadableTextException.class)
                .hasMessageContaining("x " + cause);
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

        Path packed = directory.resolve("packed");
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
