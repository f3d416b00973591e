package io.nextval.server.cli.importing.script;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;

import io.nextval.server.cli.importing.script.lexer.Dialect;
import io.nextval.server.config.StartupException;
import io.nextval.server.text.UnreadableTextException;
import io.nextval.testkit.Seed;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.management.ManagementFactory;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;

/** No file makes the reader fail, hang, or retain table data. */
@Timeout(60)
@Tag("thorough")
@Tag("nightly")
final class DumpFuzzTest {
    private static final Path DUMPS =
            Path.of(
                    System.getProperty("basedir", ""),
                    "src/test/resources/io/nextval/server/cli/dumps");
    private static final List<Dialect> DIALECTS = List.copyOf(EnumSet.allOf(Dialect.class));
    private static final int ROUNDS = 150;
    private static final List<String> PIECES =
            List.of(
                    "'",
                    "\"",
                    "`",
                    "[",
                    "]",
                    "(",
                    ")",
                    ",",
                    ";",
                    "\\",
                    "$$",
                    "$a$",
                    "/*",
                    "*/",
                    "--",
                    "\n",
                    "\n/\n",
                    "\nGO\n",
                    "\0",
                    "\u00ff",
                    " AS IDENTITY (",
                    " CREATE TABLE",
                    " CREATE SEQUENCE ",
                    " RESTART WITH ",
                    " -",
                    "9".repeat(70),
                    "COPY a FROM stdin;",
                    "\nDELIMITER x\n",
                    " nextval(",
                    " SELECT setval(",
                    "U&'\\+ffffff'",
                    " BEGIN ",
                    " RENAME TO ",
                    " ALTER TABLE a ADD ",
                    " INHERITS (",
                    " LIKE ",
                    " DEFAULT ",
                    "INSERT INTO ",
                    " UPDATE ",
                    "${",
                    " CREATE TRIGGER t ON ");

    @Test
    void readsOrRefusesAnyDamagedDump() throws IOException {
        long seed = Seed.next("DumpFuzzTest");
        Random random = new Random(seed);
        List<Path> dumps;
        try (Stream<Path> files = Files.list(DUMPS)) {
            dumps = files.filter(file -> file.toString().endsWith(".sql")).sorted().toList();
        }
        int read = 0;
        for (Path dump : dumps) {
            String text = Files.readString(dump, StandardCharsets.ISO_8859_1);
            for (int i = 0; i < ROUNDS; i++) {
                read += read(damaged(text, random), seed) ? 1 : 0;
            }
        }
        assertThat(read).as("seed %d", seed).isBetween(ROUNDS, dumps.size() * ROUNDS - 1);
    }

    private static boolean read(String text, long seed) {
        Dialect dialect = seed % 2 == 0 ? null : DIALECTS.get(text.length() % DIALECTS.size());
        try {
            byte[] bytes = text.getBytes(StandardCharsets.ISO_8859_1);
            Dump.read(new ByteArrayInputStream(bytes), "x", null, dialect, true);
            return true;
        } catch (UnreadableTextException | StartupException e) {
            return false;
        } catch (IOException | RuntimeException e) {
            throw new AssertionError("seed " + seed + " with " + dialect + ":\n" + text, e);
        }
    }

    private static String damaged(String text, Random random) {
        StringBuilder damaged = new StringBuilder(text);
        for (int i = random.nextInt(4); i >= 0; i--) {
            int from = random.nextInt(damaged.length() + 1);
            int to = Math.min(damaged.length(), from + random.nextInt(40));
            switch (random.nextInt(4)) {
                case 0 -> damaged.delete(from, to);
                case 1 -> damaged.insert(from, damaged.substring(from, to));
                case 2 -> damaged.setLength(Math.max(1, from));
                default -> damaged.insert(from, PIECES.get(random.nextInt(PIECES.size())));
            }
        }
        return damaged.toString();
    }

    @Test
    void keepsNothingOfTheRows() throws IOException {
        String start = "CREATE TABLE t (id int AUTO_INCREMENT, x text) ENGINE=x;\n";
        String row = "(7,'" + "x".repeat(1_000) + "'),";
        int rows = 50_000;
        try (InputStream in = new Repeated(start + "INSERT INTO t VALUES ", row, rows)) {
            ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
            long id = Thread.currentThread().getId();
            long before = threads.getThreadAllocatedBytes(id);
            Dump dump = Dump.read(in, "x", null, null, true);
            assertThat(dump.found())
                    .extracting(Found::greatest)
                    .containsExactly(BigInteger.valueOf(7));
            assertThat(threads.getThreadAllocatedBytes(id) - before)
                    .as("bytes for a statement of %d", rows * row.length())
                    .isLessThan(16_000_000);
        }
    }

    /** A stream of a prefix followed by a repeated text. */
    private static final class Repeated extends InputStream {
        private final byte[] start;
        private final byte[] text;
        private final long end;
        private long at;

        Repeated(String start, String text, int times) {
            this.start = start.getBytes(StandardCharsets.UTF_8);
            this.text = text.getBytes(StandardCharsets.UTF_8);
            this.end = this.start.length + (long) this.text.length * times;
        }

        @Override
        public int read() {
            if (at == end) {
                return -1;
            }
            int behind = (int) (at++ - start.length);
            return behind < 0 ? start[behind + start.length] : text[behind % text.length];
        }

        @Override
        public int read(byte[] target, int from, int length) {
            int count = 0;
            for (int b = read(); b >= 0; b = count < length ? read() : -1) {
                target[from + count++] = (byte) b;
            }
            return count == 0 ? -1 : count;
        }
    }
}
