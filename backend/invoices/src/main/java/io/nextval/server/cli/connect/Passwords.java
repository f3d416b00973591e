package io.nextval.server.cli.connect;

import io.nextval.server.cli.terminal.Streams;
import io.nextval.server.config.StartupException;
import io.nextval.server.text.TextFile;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/** Obtains a command's password. It is never an argument, because other users can see those. */
public final class Passwords {
    private Passwords() {}

    /**
     * Prompts for the password if {@code ask} is set; otherwise reads the file or, without one, the
     * environment variable. Returns null if there is no password. Some Java versions always provide
     * a console, so this method also checks for a terminal.
     */
    @SuppressWarnings("SystemConsoleNull")
    public static @Nullable String get(
            boolean ask,
            String prompt,
            @Nullable Path file,
            String variable,
            Streams streams,
            Map<String, String> environment) {
        if (!ask) {
            return file == null ? environment.get(variable) : read(file);
        }
        java.io.Console console = streams.terminal() ? System.console() : null;
        char[] typed = console == null ? null : console.readPassword("%s", prompt);
        if (typed == null) {
            throw StartupException.usage(
                    "there is no terminal to ask for the password; set "
                            + variable
                            + ", and leave out the option that asks for the password, such as --password or --from-password");
        }
        return new String(typed);
    }

    /**
     * Returns null if the file is empty, gone or unreadable, or is a pipe, which gives its text
     * only once.
     */
    static @Nullable String reread(Path file) {
        try {
            String line = Files.isRegularFile(file) ? TextFile.firstLine(file) : "";
            return line.isEmpty() ? null : line;
        } catch (IOException e) {
            return null;
        }
    }

    private static String read(Path file) {
        try {
            return TextFile.firstLine(file);
        } catch (IOException e) {
            throw new StartupException(
                    StartupException.EXIT_USAGE,
                    "the password file " + file + " cannot be read: " + e.getMessage(),
                    e);
        }
    }
}
