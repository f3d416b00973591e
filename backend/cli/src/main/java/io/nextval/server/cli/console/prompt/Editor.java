package io.nextval.server.cli.console.prompt;

import io.nextval.server.text.TextFile;

import org.jspecify.annotations.Nullable;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Runs the user's text editor on this process's terminal. The console's thread calls it, between
 * two prompts.
 */
final class Editor {
    /** Sets the temporary file back in time, so that a save shows even on a coarse clock. */
    private static final long BACKDATE_MILLIS = 10_000;

    private final String command;

    Editor(Map<String, String> environment) {
        this.command =
                Stream.of("NEXTVAL_EDITOR", "EDITOR", "VISUAL")
                        .map(name -> environment.getOrDefault(name, ""))
                        .filter(value -> !value.isBlank())
                        .findFirst()
                        .orElse("vi");
    }

    /**
     * Edits a text in a temporary file that only the user can read.
     *
     * @param line where the editor starts; 0 to leave that to the editor
     * @return the text that the user saved; null if the user did not save
     */
    @Nullable String editText(String text, int line) throws IOException, InterruptedException {
        Path file = Files.createTempFile("nextval-", ".sql");
        try {
            Files.writeString(file, text.isEmpty() ? "" : text + "\n");
            long written = Files.getLastModifiedTime(file).toMillis();
            Files.setLastModifiedTime(file, FileTime.fromMillis(written - BACKDATE_MILLIS));
            return editFile(file, line, StandardCharsets.UTF_8);
        } finally {
            Files.deleteIfExists(file);
        }
    }

    /**
     * Edits a file, which need not exist yet.
     *
     * @param encoding null to detect it
     * @return the text that the user saved; null if the user did not save
     */
    @Nullable String editFile(Path file, int line, @Nullable Charset encoding)
            throws IOException, InterruptedException {
        Version before = Version.of(file);
        run(file, line);
        Version after = Version.of(file);
        if (after == null || Objects.equals(before, after)) {
            return null;
        }
        try (BufferedReader reader = TextFile.open(file, encoding)) {
            StringWriter text = new StringWriter();
            reader.transferTo(text);
            return text.toString();
        }
    }

    /** The shell splits the command, which may have options, but does not expand the file name. */
    private void run(Path file, int line) throws IOException, InterruptedException {
        List<String> words =
                new ArrayList<>(List.of("sh", "-c", "exec " + command + " \"$@\"", "sh"));
        if (line > 0) {
            words.add("+" + line);
        }
        words.add(file.toAbsolutePath().toString());
        int exitCode = new ProcessBuilder(words).inheritIO().start().waitFor();
        if (exitCode != 0) {
            throw new IOException(
                    "the editor '%s' exited with code %s, so its text was not run; set EDITOR to choose another editor"
                            .formatted(command, exitCode));
        }
    }

    /** What changes when a file is saved. */
    private record Version(FileTime modified, long bytes) {
        static @Nullable Version of(Path file) throws IOException {
            return Files.exists(file)
                    ? new Version(Files.getLastModifiedTime(file), Files.size(file))
                    : null;
        }
    }
}
