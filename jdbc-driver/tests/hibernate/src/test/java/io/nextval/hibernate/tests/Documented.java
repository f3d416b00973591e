package io.nextval.hibernate.tests;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The documentation page whose tables the tests check. With {@code -Dnextval.docs.write=true} they
 * rewrite the tables first.
 */
final class Documented {
    static final boolean WRITE = Boolean.getBoolean("nextval.docs.write");

    private Documented() {}

    static String page() {
        return String.join("\n", lines());
    }

    /** The lines of the table whose first line has this prefix. */
    static List<String> table(String head) {
        List<String> lines = lines();
        return lines.subList(begin(lines, head), end(lines, head));
    }

    /** Puts other lines in the place of {@link #table}. */
    static void write(String head, List<String> table) {
        List<String> lines = lines();
        List<String> page = new ArrayList<>(lines.subList(0, begin(lines, head)));
        page.addAll(table);
        page.addAll(lines.subList(end(lines, head), lines.size()));
        try {
            Files.writeString(path(), String.join("\n", page) + "\n");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static int begin(List<String> lines, String head) {
        for (int i = 0; i < lines.size(); i++) {
            if (lines.get(i).startsWith(head)) {
                return i;
            }
        }
        throw new IllegalStateException("no line of " + path() + " begins with " + head);
    }

    private static int end(List<String> lines, String head) {
        int end = begin(lines, head);
        while (end < lines.size() && lines.get(end).startsWith("|")) {
            end++;
        }
        return end;
    }

    private static List<String> lines() {
        try {
            return Files.readAllLines(path());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Path path() {
        return Path.of(System.getProperty("nextval.docs"), "develop", "hibernate.md");
    }
}
