package io.nextval.server.cli.tables;

import io.nextval.server.config.StartupException;
import io.nextval.server.text.NearestName;
import io.nextval.server.text.TextFile;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.CharBuffer;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * The syntax of table files and id files: lines of {@code key = value}, empty lines, and comments
 * that begin with {@code #}. {@link SettingValues} reads the values, which have no escapes. No
 * message quotes a value, which might be a misplaced password.
 *
 * @param kind what the user calls such a file, such as {@code table file}
 * @param purpose says what the file's option takes, for a file that is far too long
 * @param example a valid line
 */
public record SettingsFile(String kind, String purpose, String example, List<String> keys) {
    static final int CHARS_MAX = 65_536;

    private static final Pattern KEY = Pattern.compile("[\\w.-]{1,40}");

    /**
     * Matches a property, {@code //user:password@host}, the same with a slash or another delimiter
     * in a password that cannot be a port, and Oracle's {@code user/password@}.
     */
    private static final Pattern PASSWORD_IN_URL =
            Pattern.compile(
                    "(?i)(password|pwd)\\s*+=|//[^/@:;?]*+:[^/@;?]*+@"
                            + "|^[\\w:+-]++//[\\w.%-]*+:(?!\\d*+[/,;?:])[^@]*+@|^jdbc:oracle:\\w++:[^/@]++/[^@]++@");

    private static final String NO_PASSWORD =
            "this file must not contain a password; put it into a file of its own, and name that with database-password-file";

    /**
     * One setting.
     *
     * @param place the file and the line's number, for messages
     */
    public record Line(String place, String key, String value) {
        /** Returns an error about this line. */
        public StartupException refusal(String message) {
            return SettingsFile.refusal(place, message);
        }
    }

    /**
     * Reads a file.
     *
     * @throws StartupException if it is unreadable, or has a line that is not allowed
     */
    public List<Line> read(Path file) {
        CharBuffer text = CharBuffer.allocate(CHARS_MAX + 1);
        try (BufferedReader reader = TextFile.open(file)) {
            int count = 0;
            while (count >= 0 && text.hasRemaining()) {
                count = reader.read(text);
            }
        } catch (IOException e) {
            throw new StartupException(
                    StartupException.EXIT_USAGE,
                    "the "
                            + kind
                            + " "
                            + file
                            + (e instanceof NoSuchFileException
                                    ? " does not exist"
                                    : " cannot be read: " + e.getMessage()),
                    e);
        }
        return parse(text.flip().toString(), file);
    }

    List<Line> parse(String text, Path file) {
        if (text.length() > CHARS_MAX) {
            throw StartupException.usage(
                    file + " has more than " + CHARS_MAX + " characters; " + purpose);
        }
        List<Begun> settings = new ArrayList<>();
        List<String> lines = text.lines().toList();
        for (int number = 1; number <= lines.size(); number++) {
            String line = strip(lines.get(number - 1));
            if (!line.isEmpty() && !line.startsWith("#")) {
                add(
                        line,
                        !lines.get(number - 1).startsWith(line),
                        file + ", line " + number,
                        settings);
            }
        }
        return settings.stream().map(SettingsFile::completed).toList();
    }

    /** A setting with the lines of its value so far. */
    private record Begun(String place, String key, List<String> parts) {}

    /** Adds a setting, or continues the last one. */
    private void add(String line, boolean isIndented, String place, List<Begun> settings) {
        int equals = line.indexOf('=');
        String name = equals < 0 ? "" : strip(line.substring(0, equals));
        boolean isSetting = KEY.matcher(name).matches();
        Begun last = settings.isEmpty() ? null : settings.get(settings.size() - 1);
        String end = last == null ? "" : last.parts.get(last.parts.size() - 1);
        boolean hasBackslash = last != null && SettingValues.hasBackslash(last.key, end);
        if (keys.contains(name)
                && !(last != null && hasBackslash && SettingValues.isSql(last.key))) {
            String value = SettingValues.withoutComment(name, strip(line.substring(equals + 1)));
            settings.add(new Begun(place, name, new ArrayList<>(List.of(value))));
        } else if (keys.contains(name)) {
            throw refusal(
                    place,
                    "the line before ends with a backslash, but this one begins with the key "
                            + name
                            + "; remove the backslash, or join the lines");
        } else if (last != null
                && (hasBackslash
                        || SettingValues.continues(
                                last.key, " " + end, line, isIndented, isSetting))) {
            String begun = hasBackslash ? end.substring(0, end.length() - 1) : end + " ";
            // Only a URL goes on without a space.
            boolean needsSpace =
                    !begun.isEmpty()
                            && !begun.endsWith(" ")
                            && !last.key.equals(TableKey.DATABASE.key());
            last.parts.set(last.parts.size() - 1, needsSpace ? begun + ' ' : begun);
            last.parts.add(SettingValues.withoutComment(last.key, line));
        } else if (!isSetting) {
            throw refusal(
                    place,
                    "write KEY = VALUE on one line, as in "
                            + example
                            + ", or end the line before with a backslash");
        } else {
            throw refusal(
                    place,
                    unknown(name)
                            + (isIndented && last != null
                                    ? " (to continue the line before, end it with a backslash)"
                                    : ""));
        }
    }

    private static Line completed(Begun line) {
        String value = SettingValues.unquoted(line.key(), strip(String.join("", line.parts)));
        if (value.isEmpty()) {
            throw refusal(line.place, line.key() + " has no value; add one, or remove the line");
        } else if (line.key().equals(TableKey.DATABASE.key())
                && PASSWORD_IN_URL.matcher(value).find()) {
            throw refusal(line.place, NO_PASSWORD);
        }
        return new Line(line.place(), line.key(), value);
    }

    /** Text that was copied from a web page may have no-break spaces. */
    private static String strip(String text) {
        return text.replaceAll("^\\h++|(?<!\\h)\\h++$", "").strip();
    }

    private String unknown(String name) {
        if (name.toLowerCase(Locale.ROOT).endsWith("password")) {
            return NO_PASSWORD;
        } else if (name.equals("driver-jar")) {
            return "only the command line may name a driver; use --driver-jar";
        }
        if (name.equals(TableKey.TABLE.key())) {
            return "this is a table file; give it with --table-file";
        } else if (name.equals("columns")) {
            return "this is an id file; give it with --id-file";
        }
        String hint = NearestName.hint(name, keys);
        return "unknown key "
                + name
                + (hint.isEmpty() ? "; allowed: " + String.join(", ", keys) : hint);
    }

    private static StartupException refusal(String place, String message) {
        return StartupException.usage(place + ": " + message);
    }
}
